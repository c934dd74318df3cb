package readis.server.check;

/// The ways in which a program can fail to accept its first connection.
enum NoStart {

    ENDED("ended before it accepted a connection"),
    NOT_LISTENING("did not listen");

    private final String description;

    NoStart(String description) {
        this.description = description;
    }

    /// Completes "The program ...".
    String description() {
        return description;
    }
}
