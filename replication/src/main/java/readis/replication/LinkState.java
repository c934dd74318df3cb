package readis.replication;

import java.util.Locale;

/// The state of the [link to the master][MasterLink], as ROLE reports it.
enum LinkState {
    CONNECT, CONNECTING, HANDSHAKE, SYNC, CONNECTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
