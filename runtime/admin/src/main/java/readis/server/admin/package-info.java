/// The admin pages over HTTP: a console for a browser, and the same figures as JSON and for Prometheus.
///
/// A browser is an ordinary client. [readis.server.admin.AdminServer] handles its requests on separate threads, and
/// [readis.server.admin.AdminClient] submits their commands to the command thread one at a time. So ACL rules apply, a page
/// never blocks the server for longer than one command, and a slow browser delays only its own thread.
///
/// [readis.server.admin.AccessGuard] controls access.
package readis.server.admin;
