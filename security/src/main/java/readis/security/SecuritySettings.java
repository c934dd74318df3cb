package readis.security;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;
import readis.protocol.command.Spelling;

/// The settings of this module, and the users that come from them: `user` lines or an ACL file, not both.
final class SecuritySettings {

    private static final long DEFAULT_LOG_LENGTH = 128;

    private final Supplier<Users> users;
    private final AclFile file;
    /// The users of the `user` lines so far, to detect a duplicate without parsing every earlier line again.
    private final Set<String> declaredNames = new HashSet<>();
    private final Directive<String> password = Directive.text("requirepass", "").absentWhenEmpty()
            .onChange(this::changePassword);
    private final Directive<String> fileName = Directive.text("aclfile", "").absentWhenEmpty().immutable();
    private final Directive<String> channels = Directive.choice("acl-pubsub-default", "resetchannels",
            List.of("allchannels", "resetchannels"));
    private final Directive<Long> logLength = Directive.integer("acllog-max-len", DEFAULT_LOG_LENGTH, 0, Long.MAX_VALUE);
    private final Directive<List<String>> lines = Directive.words("user", List.<String>of(), this::declare,
            declared -> String.join("\n", declared)).onlyInFiles().immutable().writtenAs(_ -> written());
    private final Directive<List<String>> renamed = Directive.words("rename-command", List.<String>of(), this::rename,
            lines -> String.join("\n", lines)).onlyInFiles().immutable().writtenAs(
                    lines -> lines.stream().map(line -> new Directive.Line("rename-command " + line, false)).toList());

    SecuritySettings(Supplier<Users> users, AclFile file) {
        this.users = users;
        this.file = file;
    }

    List<Directive<?>> directives() {
        return List.of(password, fileName, channels, logLength, lines, renamed);
    }

    boolean allChannels() {
        return channels.value().equals("allchannels");
    }

    long logLength() {
        return logLength.value();
    }

    boolean hasFile() {
        return !fileName.value().isEmpty();
    }

    /// `requirepass` replaces all passwords of the default user.
    private void changePassword(String text) {
        User user = users.get().defaultUser();
        user.change(user.rules().with(text.isEmpty() ? Passwords.ANY
                : Passwords.NONE.with(Passwords.hash(SurrogateEscape.encode(text)))));
    }

    /// Applies a `rename-command` line immediately.
    private List<String> rename(String line, List<String> before) {
        List<Bytes> names = InlineWords.split(SurrogateEscape.encode(line)).orElse(List.of());
        if (names.size() != 2) {
            throw new IllegalArgumentException("Bad directive or wrong number of arguments");
        }
        users.get().context().table().rename(names.getFirst(), names.getLast());
        List<String> renamedSoFar = new ArrayList<>(before);
        renamedSoFar.add(line);
        return List.copyOf(renamedSoFar);
    }

    /// Validates and records a `user` line. The user is created once all settings are known.
    private List<String> declare(String line, List<String> before) {
        if (words(line).isEmpty()) {
            throw new IllegalArgumentException("Bad directive or wrong number of arguments");
        }
        List<String> declared = new ArrayList<>(before);
        String name = name(line);
        if (declaredNames.contains(name)) {
            throw new IllegalArgumentException("Error in user declaration '" + name + "': Duplicate user found. A user can "
                    + "only be defined once in config files");
        }
        if (RuleText.hasSpaces(name)) {
            throw new IllegalArgumentException("Spaces not allowed in ACL usernames");
        }
        requireRules(line);
        declaredNames.add(name);
        declared.add(line);
        return declared;
    }

    /// A later line may load a module, so unknown commands and rules are not rejected until the start.
    private void requireRules(String line) {
        try {
            rules(line);
        } catch (IllegalArgumentException refused) {
            if (!(refused.getCause() instanceof InvalidRuleException reason && reason.mayBeOfModule())) {
                throw refused;
            }
        }
    }

    private static List<String> words(String line) {
        return InlineWords.split(SurrogateEscape.encode(line)).orElse(List.of()).stream().map(Bytes::toLatin1).toList();
    }

    private static String name(String line) {
        return words(line).getFirst();
    }

    private UserRules rules(String line) {
        RuleContext context = users.get().context();
        UserRules rules = UserRules.initial(context);
        try {
            for (String rule : RuleText.joinSelectors(words(line).subList(1, words(line).size()))) {
                rules = rules.with(rule, context);
            }
            return rules;
        } catch (InvalidRuleException refused) {
            throw new IllegalArgumentException("Error in user declaration '" + name(line) + "': " + refused.getMessage()
                    + (refused.mayBeOfModule() ? ". If a module defines it, load that module" : ""), refused);
        }
    }

    /// CONFIG REWRITE writes all users, unless they have a file of their own.
    private List<Directive.Line> written() {
        return hasFile() ? List.of() : users.get().all().stream()
                .map(user -> new Directive.Line(SurrogateEscape.decode(configurationLine(user)), true)).toList();
    }

    /// Unlike an ACL file, a configuration file gives quotes a meaning, and skips an empty name.
    private static Bytes configurationLine(User user) {
        return Bytes.ofLatin1(Stream.of(user.saved().split(" ", -1))
                .map(word -> word.matches("[^\"']+") ? word : Spelling.escaped(Bytes.ofLatin1(word)))
                .collect(Collectors.joining(" ")));
    }

    /// See [Security#start()].
    void loadUsers() {
        if (hasFile() && !lines.value().isEmpty()) {
            throw new IllegalArgumentException("Configuring Redis with users defined in redis.conf and at the same setting "
                    + "an ACL file path is invalid. This setup is very likely to lead to configuration errors and security "
                    + "holes, please define either an ACL file or declare users directly in your redis.conf, but not both.");
        }
        lines.value().forEach(line -> users.get().declare(Bytes.ofLatin1(name(line)), rules(line)));
        if (hasFile()) {
            try {
                users.get().replace(readFile(), new Session(0, true));
            } catch (InvalidRuleException refused) {
                throw new IllegalArgumentException(
                        "Aborting Redis startup because of ACL errors: " + refused.getMessage(), refused);
            }
        }
    }

    /// The users in the ACL file.
    ///
    /// @throws InvalidRuleException listing all errors
    Map<Bytes, UserRules> readFile() {
        try {
            return AclFileText.parse(fileName.value(), file.read(fileName.value()), users.get().context());
        } catch (IOException unreadable) {
            throw new InvalidRuleException(
                    "Error loading ACLs, opening file '" + fileName.value() + "': " + unreadable.getMessage());
        }
    }

    /// Writes all users into the ACL file.
    void writeFile() throws IOException {
        file.write(fileName.value(), AclFileText.of(users.get()));
    }
}
