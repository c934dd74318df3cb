package readis.server.modules;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// Modules that must be refused, each for a different reason. Otherwise they use the whole module API.
public final class BrokenModules {

    /// The modules that are refused after instantiation, with part of the expected message.
    public record Case(Class<?> module, String reason) {
        @Override
        public String toString() {
            return module.getSimpleName();
        }
    }

    public static final List<Case> ALL = List.of(
            new Case(ThrowsInConstructor.class, "it cannot be instantiated: java.lang.IllegalStateException: no luck"),
            new Case(HasNoConstructor.class, "it cannot be instantiated: java.lang.NoSuchMethodException"),
            new Case(IsNoModule.class, "readis.storage.modules.LoadableModule: "),
            new Case(OldVersion.class, "it was built for version 0 of the module API"),
            new Case(HasNoIdentity.class, "it threw an exception: java.lang.NullPointerException"),
            new Case(HasBadName.class, "invalid module name 'two words'"),
            new Case(HasCommandThatExists.class, "the command 'get' exists already"),
            new Case(HasCommandTwice.class, "the command 'half' exists already"),
            new Case(HasBadCommandName.class, "no command can be called 'Half Done'"),
            new Case(HasSettingThatExists.class, "the setting 'maxmemory' already exists"),
            new Case(HasForeignSetting.class,
                    "the name of the setting 'other.size' must be lower case and begin with 'half.'"),
            new Case(ThrowsWhenLoaded.class, "the disk is missing"),
            new Case(ThrowsAtLast.class, "it threw an exception: java.lang.StackOverflowError"));

    private BrokenModules() {
    }

    /// A valid module.
    public static class Half implements LoadableModule {
        @Override
        public ModuleIdentity identity() {
            return new ModuleIdentity("half", 1, API_VERSION);
        }

        @Override
        public List<Directive<?>> directives() {
            return List.of(Directive.text("half.size", ""));
        }

        @Override
        public void load(ModuleContext server, List<Bytes> arguments) {
            server.observe(_ -> { });
        }

        @Override
        public List<Command> commands() {
            return List.of(command("half"));
        }

        static Command command(String name) {
            return Command.named(name).runs((_, _) -> Reply.OK);
        }
    }

    public static final class ThrowsInConstructor extends Half {
        public ThrowsInConstructor() {
            throw new IllegalStateException("no luck");
        }
    }

    public static final class HasNoConstructor extends Half {
        public HasNoConstructor(int size) {
            throw new IllegalStateException("never called: " + size);
        }
    }

    public static final class IsNoModule {
    }

    public static final class OldVersion extends Half {
        @Override
        public ModuleIdentity identity() {
            return new ModuleIdentity("half", 1, 0);
        }
    }

    public static final class HasNoIdentity extends Half {
        @Override
        public ModuleIdentity identity() {
            return null;
        }
    }

    public static final class HasBadName extends Half {
        @Override
        public ModuleIdentity identity() {
            return new ModuleIdentity("two words", 1, API_VERSION);
        }
    }

    public static final class HasCommandThatExists extends Half {
        @Override
        public List<Command> commands() {
            return List.of(command("half"), command("get"));
        }
    }

    public static final class HasCommandTwice extends Half {
        @Override
        public List<Command> commands() {
            return List.of(command("half"), command("half"));
        }
    }

    public static final class HasBadCommandName extends Half {
        @Override
        public List<Command> commands() {
            return List.of(command("half"), command("Half Done"));
        }
    }

    public static final class HasSettingThatExists extends Half {
        @Override
        public List<Directive<?>> directives() {
            return List.of(Directive.text("half.size", ""), Directive.text("maxmemory", ""));
        }
    }

    public static final class HasForeignSetting extends Half {
        @Override
        public List<Directive<?>> directives() {
            return List.of(Directive.text("half.size", ""), Directive.text("other.size", ""));
        }
    }

    public static final class ThrowsWhenLoaded extends Half {
        @Override
        public void load(ModuleContext server, List<Bytes> arguments) {
            super.load(server, arguments);
            throw new IllegalArgumentException("the disk is missing");
        }
    }

    public static final class ThrowsAtLast extends Half {
        @Override
        public Optional<Gate> gate() {
            throw new StackOverflowError();
        }
    }
}
