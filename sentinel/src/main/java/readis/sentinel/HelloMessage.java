package readis.sentinel;

import java.util.Optional;

/// The message that a sentinel publishes on every monitored server every two seconds: these fields, separated by commas.
/// The first four describe the sender, the last four its view of one master.
record HelloMessage(String ip, int port, String id, long currentEpoch, String masterName, String masterHost,
        int masterPort, long configEpoch) {

    static final String CHANNEL = "__sentinel__:hello";
    private static final int FIELDS = 8;

    /// Returns empty if `text` has the wrong number of fields.
    static Optional<HelloMessage> parse(String text) {
        String[] fields = text.split(",", FIELDS + 1);
        if (fields.length != FIELDS) {
            return Optional.empty();
        }
        return Optional.of(new HelloMessage(fields[0], LenientNumbers.toInt(fields[1]), fields[2],
                LenientNumbers.toLong(fields[3]), fields[4], fields[5], LenientNumbers.toInt(fields[6]),
                LenientNumbers.toLong(fields[7])));
    }

    @Override
    public String toString() {
        return ip + "," + port + "," + id + "," + currentEpoch + ","
                + masterName + "," + masterHost + "," + masterPort + "," + configEpoch;
    }
}
