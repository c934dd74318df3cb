package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.BEYOND_DATABASE;
import static readis.protocol.command.CommandFlag.BLOCKING;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.MOVABLEKEYS;
import static readis.protocol.command.CommandFlag.OWN_DATABASE;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;

/// What a [Command] derives from its row: ACL categories, flags and key positions.
class CommandRowProperties {

    private static final CommandHandler OK = (_, _) -> Reply.OK;

    @Provide
    Arbitrary<Set<CommandFlag>> flags() {
        return Arbitraries.subsetOf(WRITE, READONLY, ADMIN, BLOCKING, FAST, BEYOND_DATABASE);
    }

    @Provide
    Arbitrary<AclCategory> categories() {
        return Arbitraries.of(AclCategory.STRING, AclCategory.SCRIPTING, AclCategory.CONNECTION, AclCategory.TRANSACTION);
    }

    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    void categoriesAndScopeFollowFromTheFlags(@ForAll("flags") Set<CommandFlag> flags,
            @ForAll("categories") AclCategory category, @ForAll boolean hasKey) {
        Command command = Command.named("c").flags(flags.toArray(CommandFlag[]::new)).categories(category)
                .keys(KeySpec.at(1, hasKey ? "RO" : "not_key")).runs(OK);
        String declared = "@" + category.name().toLowerCase(Locale.ROOT);
        Map<String, Boolean> expected = Map.of(declared, true, "@write", flags.contains(WRITE),
                "@read", flags.contains(READONLY) && category != AclCategory.SCRIPTING, "@admin", flags.contains(ADMIN),
                "@dangerous", flags.contains(ADMIN), "@blocking", flags.contains(BLOCKING), "@fast", flags.contains(FAST),
                "@slow", !flags.contains(FAST));

        assertThat(command.categories().stream().map(AclCategory::wireName))
                .containsExactlyInAnyOrderElementsOf(expected.keySet().stream().filter(expected::get).toList());
        assertThat(command.has(OWN_DATABASE)).isEqualTo(!flags.contains(ADMIN) && !flags.contains(BEYOND_DATABASE)
                && (hasKey || category == AclCategory.CONNECTION || category == AclCategory.TRANSACTION));
        assertThat(command.onlyKey()).isEqualTo(hasKey ? 1 : 0);
        assertThat(command.keyPositions(Request.of("c", "k"))).contains(hasKey ? List.of(1) : List.of());
    }

    @Example
    void keysAreMovableUnlessOneRangeDescribesThem() {
        KeySpec first = KeySpec.at(1, "RO");
        KeySpec counted = new KeySpec(new KeySpec.Begin.Index(1), new KeySpec.Find.Counted(0, 1, 1), List.of("RO"));
        Map<List<KeySpec>, String> expected = Map.of(List.of(), "fixed 0", List.of(KeySpec.at(2, "RO")), "fixed 2",
                List.of(KeySpec.range(1, -1, 2, "RO")), "fixed 0", List.of(first, KeySpec.at(2, "RO")), "fixed 0",
                List.of(KeySpec.range(1, 1, 1, "RO"), KeySpec.at(3, "RO")), "fixed 0",
                List.of(first, KeySpec.at(3, "RO")), "movable 0", List.of(first, KeySpec.range(2, -1, 2, "RO")), "movable 0",
                List.of(counted), "movable 0", List.of(KeySpec.unknown("RO", _ -> 1)), "movable 0");

        expected.forEach((keys, description) -> {
            Command command = Command.named("c").keys(keys.toArray(KeySpec[]::new)).runs(OK);
            assertThat((command.has(MOVABLEKEYS) ? "movable " : "fixed ") + command.onlyKey()).isEqualTo(description);
        });
    }

    @Example
    void keysAreListedOnceAndNotAtAllIfOneIsMissing() {
        Command command = Command.named("c").keys(KeySpec.at(2, "RO"), KeySpec.range(1, -1, 1, "RO")).runs(OK);

        assertThat(command.keyPositions(Request.of("c", "a", "b"))).contains(List.of(2, 1));
        assertThat(command.keyPositions(Request.of("c", "a"))).isEmpty();
    }

    @Example
    void aRowKeepsItsDocumentation() {
        Command command = Command.named("c").group("g").since("2").summary("s").complexity("O(N)").tips("t").system()
                .changed("3", "more").deprecated("4", "d").arity(-3).keys(KeySpec.at(1, "RO").noted("n"))
                .flags(WRITE).flagsBy((request, flags) -> request.size() == 1 ? Set.of(READONLY) : flags).runs(OK);

        assertThat(List.of(command.group(), command.since(), command.summary(), command.complexity(), command.tips(),
                command.isSystem(), command.history(), command.deprecatedSince(), command.replacedBy(), command.arity(),
                command.keys().getFirst().notes()))
                        .hasToString("[g, 2, s, O(N), [t], true, [3=more], Optional[4], d, -3, n]");
        assertThat(command.flags(Request.of("c"))).containsExactly(READONLY);
        assertThat(command.flags(Request.of("c", "k"))).isEqualTo(command.flags()).contains(WRITE);
        assertThat(Command.named("c").flags(FAST).runs(OK).flags(Request.of("c"))).containsExactly(FAST);
    }

    @Example
    void commandReportsOnlyTheFlagsThatRedisReports() {
        assertThat(Stream.of(CommandFlag.values()).filter(flag -> !flag.isTold()).map(CommandFlag::wireName))
                .containsExactlyInAnyOrder("may_replicate", "own_database", "beyond_database", "metadata");
    }

    @Example
    void aContainerHasHelpAndCanLoseASubcommand() {
        Command container = Command.named("box").holds(Command.named("open").runs(OK),
                HelpText.row("box", "server", "1", List.of(), "OPEN"));
        Command help = container.without("open").subcommands().getFirst();

        assertThat(help.fullName()).isEqualTo("box|help");
        assertThat(ReplyText.of(help.handler().orElseThrow().handle(new Session(1, true), Request.of("box", "help"))))
                .isEqualTo("[BOX <subcommand> [<arg> [value] [opt] ...]. Subcommands are: OPEN HELP     Print this help.]");
        assertThat(ReplyText.of(Errors.badSubcommandCall("box", Request.of("box", "open"))))
                .isEqualTo("ERR unknown subcommand or wrong number of arguments for 'open'. Try BOX HELP.");
    }

    @Example
    void aRenamedCommandKeepsItsOldNameForReplayAndAcl() {
        Command delete = Command.named("del").runs(OK);
        CommandTable table = new CommandTable(List.of(delete, Command.named("get").runs(OK), Command.named("set").runs(OK)));
        table.rename(Bytes.of("DEL"), Bytes.of("Erase"));
        table.rename(Bytes.of("set"), Bytes.EMPTY);

        assertThat(List.of(table.find(Request.of("ERASE")), table.findReplayed(Request.of("erase")),
                table.findReplayed(Request.of("DEL")), table.named(Bytes.of("del")), table.called(Bytes.of("erase"))))
                .containsOnly(Optional.of(delete));
        assertThat(List.of(table.find(Request.of("DEL")), table.find(Request.of("set")), table.find(Request.of(""))))
                .containsOnly(Optional.empty());
        assertThat(table.callable()).map(Command::name).containsExactly("get", "del");
        assertThatThrownBy(() -> table.add("m", List.of(Command.named("erase").runs(OK)), handler -> handler))
                .hasMessage("the command 'erase' exists already");
        assertThatThrownBy(() -> table.add("m", List.of(Command.named("a b").runs(OK)), handler -> handler))
                .hasMessageStartingWith("no command can be called 'a b'");
        assertThatThrownBy(() -> table.rename(Bytes.of("del"), Bytes.of("x")))
                .hasMessage("No such command in rename-command");
        assertThatThrownBy(() -> table.rename(Bytes.of("get"), Bytes.of("erase")))
                .hasMessage("Target command name already exists");
    }
}
