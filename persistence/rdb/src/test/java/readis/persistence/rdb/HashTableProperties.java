package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// A set that is stored as a hash table is saved as its size, followed by the members of every bucket.
class HashTableProperties {

    private static final List<String> NO_LISTPACKS = List.of("set-max-listpack-entries", "0");

    @Property(tries = 50)
    @Law("PER-3")
    void everyMemberIsSaved(@ForAll("members") Set<String> members) {
        Conversation server = new Conversation(Rooms.storageWith(NO_LISTPACKS));
        String command = "SADD fruit " + String.join(" ", members);
        server.ask(command);

        Bytes file = Archive.save(server);

        // Short strings are not compressed, so each appears in the file as it is.
        assertThat(members.stream().filter(file.toLatin1()::contains).toList())
                .as("the members in the file that is saved after %s", command).isEqualTo(List.copyOf(members));
        assertThat(Archive.load(file, NO_LISTPACKS).contents()).isEqualTo(server.contents());
    }

    @Provide
    Arbitrary<Set<String>> members() {
        return Arbitraries.of("apple", "banana", "cherry", "lemon", "mango", "peach").set().ofMinSize(1).ofMaxSize(6);
    }
}
