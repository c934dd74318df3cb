package readis.pubsub;

/// Three clients of one server: one tracks keys, one is the target of its REDIRECT, and one changes the keys.
abstract class TrackingClients {

    static final int READER = 1;
    static final int TARGET = 2;
    static final int WRITER = 3;

    final Studio server = new KeyStudio();
    /// The client ID of [#TARGET].
    final long target = server.session(TARGET).id();
}
