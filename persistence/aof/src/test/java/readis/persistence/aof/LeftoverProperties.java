package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;

/// The files left in the AOF directory after a failed rewrite.
class LeftoverProperties {

    private static final String MANIFEST = "appendonly.aof.manifest";

    /// @param faultAfter the number of file operations that succeed before one fails
    /// @param firstLog whether the log is switched on only now, so that the rewrite writes its first base
    private record Rewriting(int faultAfter, boolean firstLog) {
    }

    @Property(tries = 200)
    @Law("PER-30")
    void onlyTheLogIsThere(@ForAll("rewritings") Rewriting rewriting) {
        LosingDisk machine = new LosingDisk();
        BreakingDisk disk = new BreakingDisk(machine, -1);
        LogHouse server = LogHouse.on(disk, "appendonly", rewriting.firstLog ? "no" : "yes");
        server.say("SET a 1");
        disk.breakAfter(rewriting.faultAfter);
        begin(server, rewriting);
        assertThat(named(machine)).containsAll(machine.list(LogHouse.DIRECTORY));
        disk.breakAfter(-1);
        begin(server, rewriting);
        server.tick();
        assertThat(server.figure("aof_last_bgrewrite_status")).isEqualTo("ok");
    }

    private static void begin(LogHouse server, Rewriting rewriting) {
        try {
            if (rewriting.firstLog) {
                server.set("appendonly", "yes");
            } else {
                server.rewrite();
            }
        } catch (RuntimeException refused) {
            assertThat(refused).hasMessageMatching("(?s).*(Unable to turn on AOF|Can't execute).*");
        }
    }

    /// The manifest and all files that it names.
    private static List<String> named(LosingDisk machine) {
        List<String> names = new ArrayList<>();
        try {
            if (machine.exists(LogHouse.DIRECTORY.resolve(MANIFEST))) {
                names.add(MANIFEST);
                Manifest manifest = new LogDirectory(machine, LosingDisk::root, AofSettings.defaults()).manifest();
                manifest.files().forEach(file -> names.add(file.name()));
                manifest.history().forEach(file -> names.add(file.name()));
            }
        } catch (IOException | ManifestException broken) {
            throw new AssertionError(broken);
        }
        return names;
    }

    @Provide
    Arbitrary<Rewriting> rewritings() {
        return Arbitraries.integers().between(0, 40).flatMap(
                faultAfter -> Arbitraries.of(true, false).map(firstLog -> new Rewriting(faultAfter, firstLog)));
    }
}
