package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.server.config.ConfigurationLine;
import readis.server.config.NodeSettings;

class SavedSlotsProperties {

    /// Slots next to each other, and at both ends.
    private static final List<Integer> SLOTS = List.of(0, 1, 2, 3, 9_999, 10_000, 16_383);

    /// For each of [#SLOTS], its owner: this node, one of two other masters, or none.
    @Provide
    Arbitrary<List<String>> owners() {
        return Arbitraries.of("me", "one", "other", "none").set().ofMinSize(1)
                .flatMap(present -> Arbitraries.of(present).list().ofSize(SLOTS.size()));
    }

    @Property(tries = 40)
    void theSlotsAreThoseOfTheNodesOwnLine(@ForAll("owners") List<String> owners) throws IOException {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            NodeSettings node = new NodeSettings(7000, false, "a",
                    ConfigurationLine.ofArguments(List.of("--dir", folder.path().toString())));
            Files.writeString(Files.createDirectory(node.folder()).resolve("nodes.conf"), """
                    a 127.0.0.1:7001@17001 master - 0 0 1 connected%s
                    b 127.0.0.1:7000@17000 myself,master - 0 0 2 connected%s [5-<-a]
                    c 127.0.0.1:7002@17002 master - 0 0 3 connected%s
                    d 127.0.0.1:7003@17003 slave a 0 0 1 connected
                    vars currentEpoch 3 lastVoteEpoch 0
                    """.formatted(ranges(owners, "one"), ranges(owners, "me"), ranges(owners, "other")));

            SavedSlots saved = new SavedSlots(node);

            assertThat(saved.own().stream()).as("its own slots").containsExactlyElementsOf(slots(owners, "me"));
            assertThat(saved.isDivided()).as("whether several masters have slots")
                    .isEqualTo(owners.stream().filter(owner -> !owner.equals("none")).distinct().count() > 1);
        }
    }

    private static List<Integer> slots(List<String> owners, String owner) {
        return SLOTS.stream().filter(slot -> owners.get(SLOTS.indexOf(slot)).equals(owner)).toList();
    }

    /// As Redis writes them: ` 0-2 9999`.
    private static String ranges(List<String> owners, String owner) {
        List<Integer> slots = slots(owners, owner);
        StringBuilder text = new StringBuilder();
        for (int slot : slots) {
            if (!slots.contains(slot - 1)) {
                text.append(' ').append(slot);
            } else if (!slots.contains(slot + 1)) {
                text.append('-').append(slot);
            }
        }
        return text.toString();
    }
}
