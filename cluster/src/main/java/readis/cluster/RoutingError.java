package readis.cluster;

/// The errors with which a node refuses or redirects a request.
enum RoutingError {
    CROSS_SLOT("CROSSSLOT Keys in request don't hash to the same slot"),
    /// A migration has split the request's keys between two nodes.
    TRY_AGAIN("TRYAGAIN Multiple keys request during rehashing of slot"),
    DOWN("CLUSTERDOWN The cluster is down"),
    READ_ONLY("CLUSTERDOWN The cluster is down and only accepts read commands"),
    UNSERVED("CLUSTERDOWN Hash slot not served"),
    /// The slot is migrating: send this one request to the target.
    ASK("ASK"),
    /// Another node serves the slot.
    MOVED("MOVED");

    private final String text;

    RoutingError(String text) {
        this.text = text;
    }

    /// The error text. Redirections append the slot and the address.
    String text() {
        return text;
    }

    boolean isRedirection() {
        return this == ASK || this == MOVED;
    }
}
