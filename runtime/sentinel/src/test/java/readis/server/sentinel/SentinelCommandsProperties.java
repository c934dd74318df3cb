package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.pubsub.PubSub;
import readis.seed.Seed;
import readis.server.config.Configuration;
import readis.server.config.ServerSettings;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.PeerNetwork;
import readis.server.network.Transport;
import readis.server.process.LoopClock;
import readis.storage.Keyspace;
import readis.storage.SipHash;

/// A sentinel stores no data, so it serves only the ordinary commands that concern connections.
class SentinelCommandsProperties {

    private static final List<String> SERVED = List.of("auth", "ping", "subscribe", "shutdown");
    private static final List<String> NOT_SERVED = List.of("set", "eval", "config", "replicaof");

    private final ServerSettings settings = ServerSettings.defaults();
    private final ServerSentinel sentinel = new ServerSentinel(new LoopClock(InstantSource.fixed(Instant.EPOCH)), settings,
            new PubSub(new Keyspace(new SipHash(1, 2), _ -> false), (_, _) -> { }, _ -> Optional.empty(), _ -> false),
            () -> new Configuration(settings.directives()), Seed.random(),
            new PeerNetwork(new EventLoop(mock(Transport.class)), settings, mock(Encryption.class)));

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aSentinelAddsItsOwnCommandsToThePermittedOnes(@ForAll("names") Set<String> names) {
        List<Command> all = names.stream().map(name -> Command.named(name).runs((_, _) -> Reply.OK)).toList();

        assertThat(ServerSentinel.commands(Optional.of(sentinel), all)).map(Command::name).contains("sentinel")
                .filteredOn(names::contains).isEqualTo(names.stream().filter(SERVED::contains).toList());
        assertThat(ServerSentinel.commands(Optional.empty(), all)).isEqualTo(all);
    }

    /// Other sentinels must be able to connect.
    @Example
    void aSentinelHasItsOwnPortAndNoProtectedMode() {
        assertThat(settings.port().text()).isEqualTo("26379");
        assertThat(settings.protectedMode().text()).isEqualTo("no");
    }

    @Provide
    Arbitrary<Set<String>> names() {
        return Arbitraries.of(Stream.concat(SERVED.stream(), NOT_SERVED.stream()).toList()).set().ofMaxSize(3);
    }
}
