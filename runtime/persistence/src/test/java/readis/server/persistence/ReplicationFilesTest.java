package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;

class ReplicationFilesTest {

    /// Otherwise a replica would wait for its snapshot forever.
    @Test
    void aSaveEitherReportsItsResultOrRefusesToStart() {
        PersistentServer server = PersistentServer.on(new LosingDisk(), "rdb-save-version 10");
        List<Optional<IOException>> results = new ArrayList<>();
        assertThat(server.files.replicationFiles().save(results::add)).isTrue();
        server.runFor(500);
        server.run("HSET h f v", "HEXPIRE h 100 FIELDS 1 f");
        assertThat(server.files.replicationFiles().save(results::add)).as("RDB 10 has no field TTLs").isFalse();
        server.runFor(500);
        assertThat(results).containsExactly(Optional.empty());
    }
}
