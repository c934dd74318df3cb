package readis.client;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// A MOVED or ASK reply from a cluster node.
///
/// @param isForOnce true for ASK: the slot is migrating, so only this request is redirected
record Redirection(boolean isForOnce, int slot, Address address) {

    private static final Pattern TEXT = Pattern.compile("(MOVED|ASK) ([0-9]{1,5}) (.*):([0-9]{1,5})");

    /// Parses `reply` from the server at `asked`. An empty host, sent when the node knows no endpoint, means the same host.
    static Optional<Redirection> of(Reply reply, Address asked) {
        if (!(reply instanceof Reply.Error(Bytes text))) {
            return Optional.empty();
        }
        Matcher matcher = TEXT.matcher(text.toString());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String sameHost = asked instanceof Address.Tcp here ? here.host() : Target.DEFAULT_HOST;
        String host = matcher.group(3).isEmpty() ? sameHost : matcher.group(3);
        return Optional.of(new Redirection(matcher.group(1).equals("ASK"), Integer.parseInt(matcher.group(2)),
                new Address.Tcp(host, Integer.parseInt(matcher.group(4)))));
    }

    /// The message shown to the user.
    @Override
    public String toString() {
        return "-> Redirected to slot [%s] located at %s".formatted(slot, address);
    }
}
