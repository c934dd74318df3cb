/// The admin pages over HTTP: a console for a browser, and the same figures as JSON and for Prometheus.
///
/// A browser is a client like any other. [readis.server.admin.AdminServer] takes its requests on threads of its own; what
/// they want to know they ask by ordinary commands, which [readis.server.admin.AdminClient] hands over to the command
/// thread one at a time. So the rules of its user hold, no look takes longer than one command, and how slowly a browser
/// reads costs only its own thread.
///
/// [readis.server.admin.AccessGuard] says who may ask at all.
package readis.server.admin;
