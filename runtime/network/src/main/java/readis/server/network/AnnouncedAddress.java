package readis.server.network;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/// Detects a node that gives its peers an address on which it does not listen. Its outgoing links still work, so the mistake
/// would otherwise stay hidden until a failover.
///
/// @param configured the role's announce setting; empty if unset
/// @param local the local IP address of an outgoing link, which peers use by default
record AnnouncedAddress(String configured, String local) {

    /// Returns a warning if peers cannot reach the node under this `bind` setting. Host names in it are not judged.
    Optional<String> problem(String bind) {
        String host = configured.isEmpty() ? local : configured;
        // For an announced host name, the link shows whether peers are on other machines.
        return AddressText.literal(host).or(() -> AddressText.literal(local))
                .filter(address -> Stream.of(bind.split(" ")).noneMatch(word -> accepts(word, address)))
                .map(_ -> ("WARNING: This node announces the address %s but listens only on '%s'. Other nodes cannot "
                        + "connect to it, so failovers may fail. Add its address to 'bind'.").formatted(host, bind));
    }

    private boolean accepts(String bindWord, InetAddress announced) {
        String host = bindWord.replaceFirst("^-", "");
        return switch (host) {
            case "" -> false;
            case "*", "0.0.0.0" -> announced instanceof Inet4Address;
            case "::*", "::" -> true;
            case "localhost" -> announced.isLoopbackAddress();
            default -> AddressText.literal(host).map(bound -> bound.equals(announced) || mayBeForwardedTo(bound))
                    .orElse(true);
        };
    }

    /// A configured address may belong to a NAT gateway.
    private boolean mayBeForwardedTo(InetAddress bound) {
        return !configured.isEmpty() && !bound.isLoopbackAddress();
    }
}
