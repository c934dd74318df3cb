package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Argument;
import readis.protocol.command.Command;
import readis.server.WireClient;

/// Each command describes itself as Redis's does: COMMAND INFO and COMMAND DOCS, field by field.
///
/// A container's subcommands are compared one by one, each under its own name, since not all of them are built.
class DescriptionsOracleTest extends OnBothServers {

    private static final List<String> FIELDS = List.of("name", "arity", "flags", "first key", "last key", "step",
            "categories", "tips", "key specifications", "subcommands");
    private static final String SUBCOMMANDS = "subcommands";

    @TestFactory
    Stream<DynamicTest> everyCommandDescribesItselfAsInRedis() {
        Stream.of(toRedis, toReadis).forEach(client -> client.call("HELLO 3"));
        return readis.server().table().all()
                .filter(command -> !Differences.isNewerThanOracle(command) && command.module().isEmpty())
                .map(command -> DynamicTest.dynamicTest(command.fullName(), () -> compare(command)));
    }

    /// The comparison leaves out the options that the oracle does not know, so the page must list them.
    @Test
    void newerOptionsAreListed() {
        String listed = differences.named("newer-options").what();
        readis.server().table().all().filter(command -> !Differences.isNewerThanOracle(command))
                .filter(Differences::hasGrown).forEach(command -> Stream.concat(
                        Stream.of(Differences.asOnThePage(command)), newerTokens(command.arguments(), false))
                .forEach(name -> assertThat(listed).as("add %s to the row newer-options of docs/manual/differences.md", name)
                        .containsPattern("\\b" + name + "\\b")));
    }

    private static Stream<String> newerTokens(List<Argument> arguments, boolean isInNewerArgument) {
        return arguments.stream().flatMap(argument -> {
            boolean isNewer = isInNewerArgument || argument.since().filter(Differences::isNewerThanOracle).isPresent();
            return Stream.concat(argument.token().filter(_ -> isNewer).stream(), newerTokens(argument.parts(), isNewer));
        });
    }

    private void compare(Command command) {
        assertThat(oracleLacks(command)).withFailMessage("redis-server 7.2 lacks %s: add it to the row newer-commands of "
                + "docs/manual/differences.md", Differences.asOnThePage(command)).isFalse();
        List<String> complaints = new ArrayList<>();
        differ("INFO", info(toRedis, command), info(toReadis, command), complaints);
        differ("DOCS", docs(toRedis, command), docs(toReadis, command), complaints);
        assertThat(complaints).isEmpty();
    }

    /// COMMAND INFO as a map, so that its fields have names.
    private static Reply.Map info(WireClient client, Command command) {
        Reply.Array all = (Reply.Array) client.call(Request.of("COMMAND", "INFO", command.fullName()));
        List<Reply> values = ((Reply.Array) all.items().getFirst()).items();
        List<Reply.Entry> fields = new ArrayList<>();
        for (int i = 0; i < FIELDS.size(); i++) {
            fields.add(Reply.entry(FIELDS.get(i), values.get(i)));
        }
        return withoutSubcommands(fields, command);
    }

    private static Reply.Map docs(WireClient client, Command command) {
        Reply.Map all = (Reply.Map) client.call(Request.of("COMMAND", "DOCS", command.fullName()));
        List<Reply.Entry> fields = ((Reply.Map) all.entries().getFirst().value()).entries();
        return withoutSubcommands(fields.stream().map(DescriptionsOracleTest::withoutNewerArguments).toList(), command);
    }

    private static Reply.Entry withoutNewerArguments(Reply.Entry field) {
        boolean arguments = field.key().equals(Reply.bulk("arguments"));
        return arguments && field.value() instanceof Reply.Array(List<Reply> all) ? new Reply.Entry(field.key(),
                new Reply.Array(all.stream().filter(argument -> !isNewer((Reply.Map) argument))
                        .map(DescriptionsOracleTest::withoutNewerParts).toList())) : field;
    }

    private static Reply withoutNewerParts(Reply argument) {
        return new Reply.Map(
                ((Reply.Map) argument).entries().stream().map(DescriptionsOracleTest::withoutNewerArguments).toList());
    }

    private static boolean isNewer(Reply.Map argument) {
        return argument.entries().stream().anyMatch(entry -> entry.key().equals(Reply.bulk("since"))
                && entry.value() instanceof Reply.Bulk(Bytes version) && Differences.isNewerThanOracle(version.toString()));
    }

    private static Reply.Map withoutSubcommands(List<Reply.Entry> fields, Command command) {
        return new Reply.Map(fields.stream().filter(field -> !command.isContainer()
                || !field.key().equals(Reply.bulk(SUBCOMMANDS))).toList());
    }

    private static void differ(String path, Reply redis, Reply readis, List<String> complaints) {
        switch (redis) {
            case Reply.Map(var entries)
                    when readis instanceof Reply.Map(var ours) && keys(ours).equals(keys(entries)) -> {
                for (int i = 0; i < entries.size(); i++) {
                    differ(path + "/" + keys(entries).get(i), entries.get(i).value(), ours.get(i).value(), complaints);
                }
            }
            case Reply.Array(var items) when readis instanceof Reply.Array(var ours) && ours.size() == items.size() -> {
                for (int i = 0; i < items.size(); i++) {
                    differ(path + "/" + i, items.get(i), ours.get(i), complaints);
                }
            }
            default -> {
                if (!redis.equals(readis)) {
                    complaints.add("%s: redis-server tells %s, Readis %s".formatted(path, redis, readis));
                }
            }
        }
    }

    private static List<Bytes> keys(List<Reply.Entry> entries) {
        return entries.stream().map(entry -> ((Reply.Bulk) entry.key()).value()).toList();
    }
}
