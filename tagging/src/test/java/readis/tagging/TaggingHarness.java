package readis.tagging;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.modules.ClusterView;
import readis.storage.modules.ModuleHarness;

/// Hosts the module without a server.
///
/// @param sent receives the messages for the one other master, which is not awaited
record TaggingHarness(Keyspace keyspace, InstantSource clock, CommandTable table, List<Bytes> sent,
        List<Permissions> users) implements ModuleHarness {

    /// The commands of `storage`, and those of the module that `maker` makes.
    static Rooms rooms(Supplier<Tagging> maker) {
        return rooms(maker, new ArrayList<>());
    }

    static Rooms rooms(Supplier<Tagging> maker, List<Bytes> sent, Permissions... users) {
        return (keyspace, clock) -> {
            List<Command> storage = Rooms.STORAGE.commands(keyspace, clock);
            Tagging module = maker.get();
            module.load(new TaggingHarness(keyspace, clock, new CommandTable(storage), sent, List.of(users)), List.of());
            return Stream.of(storage, module.commands()).flatMap(List::stream).toList();
        };
    }

    @Override
    public Reply run(Session session, Request request) {
        effects().begin();
        try {
            return table.find(request).orElseThrow().handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            effects().end(session.database(), request);
        }
    }

    @Override
    public Optional<ClusterView> cluster() {
        return Optional.of(new ClusterView("me", List.of(new ClusterView.Master("other", "", false, false)), 1000));
    }

    @Override
    public void sendToNode(String node, Bytes message) {
        sent.add(message);
    }
}
