package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.command.InfoPage;

/// Law TRX-7: of a transaction that is over nothing is left, however it ended.
class TraceProperties {

    @Property(tries = 300)
    @Law("TRX-7")
    void nothingIsLeft(@ForAll("conversations") List<Step> steps, @ForAll("endings") List<String> endings) {
        leavesNothing(steps, endings);
    }

    private static void leavesNothing(List<Step> steps, List<String> endings) {
        Parlour parlour = Parlour.withStrings();
        steps.forEach(parlour::take);
        IntStream.rangeClosed(1, 3).forEach(client -> end(parlour, client, endings.get(client - 1)));
        InfoPage page = new InfoPage();
        page.open("Clients");
        parlour.transactions().report(page);
        assertThat(page.text("Clients")).as("INFO after clients 1 to 3 have sent %s", endings)
                .contains("watching_clients:0", "total_watched_keys:0");
        for (int client = 1; client <= 3; client++) {
            assertThat(parlour.transactions().queued(parlour.session(client)))
                    .as("the queue length of client %s, or -1 outside MULTI", client).isEqualTo(-1);
            assertThat(parlour.transactions().queuedBytes(parlour.session(client)))
                    .as("the queued bytes of client %s", client).isZero();
            assertThat(parlour.transactions().isOutdated(parlour.session(client)))
                    .withFailMessage("client %s is still marked, so its next EXEC would abort", client).isFalse();
        }
    }

    private static void end(Parlour parlour, int client, String ending) {
        if (ending.equals("LEAVE")) {
            parlour.leave(client);
        } else {
            List.of(ending.split(" ")).forEach(line -> parlour.ask(client, line));
        }
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return Step.steps().list().ofMaxSize(40);
    }

    @Provide
    static Arbitrary<List<String>> endings() {
        return Arbitraries.of("MULTI EXEC", "MULTI DISCARD", "DISCARD UNWATCH", "EXEC UNWATCH", "RESET", "LEAVE")
                .list().ofSize(3);
    }
}
