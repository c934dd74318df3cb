package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;
import readis.server.client.Clients;
import readis.server.client.ProtectedAction;

/// CONFIG SET with several settings, of which one may be invalid or fail to take effect.
class SettingsChangeProperties {

    private static final long TAKEN_PORT = 77;

    record Setting(String name, String value) {
    }

    private Directive<String> bind;
    private Directive<Long> port;
    private CommandTable table;
    private String listeningAt;

    @BeforeTry
    void start() {
        bind = Directive.text("bind", "localhost").onChange(_ -> listen());
        port = Directive.integer("port", 6379, 0, 65_535).onChange(_ -> listen());
        Configuration configuration = new Configuration(List.of(bind, port, Directive.integer("maxclients", 9, 1, 99)));
        ProtectedAction permission = new ProtectedAction(ProtectedAction.directive("protected"), new Clients());
        Command config = new ConfigCommands(() -> configuration, permission, Optional::empty, () -> { }).row();
        table = new CommandTable(List.of(config));
        listen();
    }

    /// Like a real server, it may have to close the old socket before it learns that it cannot bind the new one.
    private void listen() {
        listeningAt = "nowhere";
        if (port.value() == TAKEN_PORT) {
            throw new IllegalArgumentException("the port is taken");
        }
        listeningAt = bind.text() + ":" + port.text();
    }

    @Property(tries = 300)
    @Law("SRV-5")
    void aRejectedConfigSetChangesNothing(@ForAll("settings") List<Setting> settings) {
        Reply before = send("CONFIG", "GET", "*");
        List<String> words = new ArrayList<>(List.of("CONFIG", "SET"));
        settings.forEach(setting -> words.addAll(List.of(setting.name(), setting.value())));

        if (send(words.toArray(String[]::new)) instanceof Reply.Error) {
            assertThat(send("CONFIG", "GET", "*")).as("the settings after the rejected %s", String.join(" ", words))
                    .isEqualTo(before);
        } else {
            settings.forEach(setting -> assertThat(send("CONFIG", "GET", setting.name()))
                    .isEqualTo(new Reply.Map(List.of(Reply.entry(setting.name(), Reply.bulk(setting.value()))))));
        }
        assertThat(listeningAt).isEqualTo(bind.text() + ":" + port.text());
    }

    private Reply send(String... words) {
        Request request = Request.of(words);
        try {
            return table.find(request).flatMap(Command::handler).orElseThrow().handle(new Session(1, true), request);
        } catch (CommandException rejected) {
            return rejected.error();
        }
    }

    @Provide
    Arbitrary<List<Setting>> settings() {
        return Combinators.combine(Arbitraries.of("bind", "port", "maxclients", "unknown"),
                Arbitraries.of("1", "" + TAKEN_PORT, "7000", "abc")).as(Setting::new).list().ofMinSize(1).ofMaxSize(3);
    }
}
