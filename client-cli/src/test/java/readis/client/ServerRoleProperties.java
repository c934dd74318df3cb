package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// The role in the prompt is that of the last reply which revealed it.
class ServerRoleProperties {

    private static final String UNCHANGED = "unchanged";
    /// A master keeps its replicas. A replica becomes a master that has none, as far as the client knows.
    private static final String PROMOTED = "promoted";
    /// A master is marked only if it has replicas.
    private static final Map<String, String> INFO_BY_ROLE = Map.of(
            "", "role:master\r\nconnected_slaves:0\r\n",
            "(master)", "role:master\r\nconnected_slaves:1\r\n",
            "(replica)", "role:slave\r\nconnected_slaves:1\r\n");

    record Exchange(String line, Reply reply, String revealed) {
        String roleAfter(String role) {
            return switch (revealed) {
                case UNCHANGED -> role;
                case PROMOTED -> role.equals("(master)") ? role : "";
                default -> revealed;
            };
        }
    }

    @Property(tries = 200)
    void thePromptShowsTheRole(@ForAll("roles") String firstRole, @ForAll("exchanges") List<Exchange> exchanges) {
        Iterator<Exchange> rest = exchanges.iterator();
        ScriptedServer server = new ScriptedServer(line -> List.of(switch (line) {
            case "COMMAND DOCS" -> Reply.EMPTY_ARRAY;
            case "INFO replication" -> Reply.bulk(INFO_BY_ROLE.get(firstRole));
            default -> rest.next().reply();
        }));
        try (ReplSession repl = OurClient.repl(server, ReplyFormatter.RAW)) {
            repl.connect();
            String role = firstRole;
            for (Exchange exchange : exchanges) {
                assertThat(repl.nextPrompt()).isEqualTo("127.0.0.1:6379" + role + "> ");
                repl.run(exchange.line());
                role = exchange.roleAfter(role);
            }
        }
    }

    @Provide
    Arbitrary<String> roles() {
        return Arbitraries.of("", "(master)", "(replica)");
    }

    @Provide
    Arbitrary<List<Exchange>> exchanges() {
        Reply replicas = Reply.array(Reply.array(Reply.bulk("other"), Reply.bulk("7000"), Reply.bulk("0")));
        return Arbitraries.of(
                new Exchange("INFO", Reply.bulk(INFO_BY_ROLE.get("")), ""),
                new Exchange("ROLE", Reply.array(Reply.bulk("master"), Reply.integer(0), Reply.EMPTY_ARRAY), ""),
                new Exchange("INFO", Reply.bulk(INFO_BY_ROLE.get("(master)")), "(master)"),
                new Exchange("ROLE", Reply.array(Reply.bulk("master"), Reply.integer(0), replicas), "(master)"),
                new Exchange("REPLICAOF NO ONE", Reply.OK, PROMOTED),
                new Exchange("INFO", new Reply.Verbatim(Bytes.of("txt"), Bytes.of("role:slave\r\n")), "(replica)"),
                new Exchange("ROLE", Reply.array(Reply.bulk("slave")), "(replica)"),
                new Exchange("SLAVEOF other 7000", Reply.OK, "(replica)"),
                new Exchange("CLUSTER REPLICATE id", Reply.OK, "(replica)"),
                new Exchange("DEL k", Reply.error("READONLY no writes"), "(replica)"),
                new Exchange("REPLICAOF NO ONE", Reply.error("NOPERM"), UNCHANGED),
                new Exchange("REPLICAOF other 7000", Reply.simple("QUEUED"), UNCHANGED),
                new Exchange("CLUSTER SAVECONFIG", Reply.OK, UNCHANGED),
                new Exchange("INFO keyspace", Reply.bulk("# Keyspace\r\n"), UNCHANGED),
                new Exchange("GET k", Reply.bulk("role:slave\r\n"), UNCHANGED)).list().ofMaxSize(8);
    }
}
