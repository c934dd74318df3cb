package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.persistence.FileDisk;
import readis.seed.Seed;
import readis.server.Environment;
import readis.server.Server;
import readis.server.process.ServerMode;
import readis.storage.HandClock;

/// The two references, of commands and of settings.
class CommandReferenceTest {

    private final Server house = new Server(new HandClock(), Seed.random());
    private final Server sentinel =
            new Server(Environment.system(new HandClock(), Seed.random(), new FileDisk()), ServerMode.SENTINEL);
    private final String page = new CommandReference(house.table(), sentinel.table()).page();
    private final String settings = new SettingReference(house).page();

    @Test
    void usage() {
        assertThat(page).contains("""
                ### CLIENT SETNAME

                `CLIENT SETNAME connection-name`

                Sets the connection name. Since 2.6.9. Complexity: O(1).

                `noscript` `loading` `stale` `@slow` `@connection`
                """);
    }

    @Test
    void theBookListsTheCommands() {
        GeneratedPage.check(Repository.here().docs().resolve("manual/commands.md"), page);
    }

    @Test
    void aSettingTellsWhetherItCanChangeAndWhyItDoesNothing() {
        assertThat(settings).contains("| `maxclients` | `10000` | can be set |\n",
                "| `server_cpulist`, also `server-cpulist` |  | fixed | the operating system assigns threads to CPUs |\n");
    }

    @Test
    void theBookListsTheSettings() {
        GeneratedPage.check(Repository.here().docs().resolve("manual/settings.md"), settings);
    }
}
