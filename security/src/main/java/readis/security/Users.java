package readis.security;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;

/// All users by name. Unauthenticated clients belong to the user `default`, which always exists.
///
/// A client is disconnected when its user is deleted or one of its subscriptions is no longer allowed, because no gate
/// checks the messages that it receives (law SEC-8).
///
/// Owned by the command thread.
final class Users {

    static final Bytes DEFAULT = Bytes.of("default");

    private final SortedMap<Bytes, User> byName = new TreeMap<>();
    private final User defaultUser;
    private final Supplier<RuleContext> context;
    private final ConnectedClients clients;

    Users(Supplier<RuleContext> context, ConnectedClients clients) {
        this.context = context;
        this.clients = clients;
        defaultUser = create(DEFAULT, UserRules.DEFAULT);
    }

    User defaultUser() {
        return defaultUser;
    }

    Optional<User> find(Bytes name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// In the order of their names.
    Collection<User> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    RuleContext context() {
        return context.get();
    }

    private User create(Bytes name, UserRules rules) {
        User user = new User(name, rules, context);
        byName.put(name, user);
        return user;
    }

    /// ACL SETUSER: creates or updates a user, applying all rules or none.
    ///
    /// @throws CommandException when one of them cannot be applied
    void set(Bytes name, List<String> words, Session caller) {
        Optional<User> user = find(name);
        UserRules rules = user.map(User::rules).orElseGet(() -> UserRules.initial(context()));
        for (String rule : joined(words)) {
            try {
                rules = rules.with(rule, context());
            } catch (InvalidRuleException refused) {
                throw failed("Error in ACL SETUSER modifier '" + rule + "': " + refused.getMessage());
            }
        }
        if (user.isPresent()) {
            disconnectSubscribers(user.get(), rules, caller);
            change(user.get(), rules, caller);
        } else {
            create(name, rules);
        }
    }

    /// A changed module rule disconnects the user's clients: one might still be blocked on a key of its old namespace.
    private void change(User user, UserRules rules, Session caller) {
        if (!rules.ofModules().equals(user.rules().ofModules())) {
            clients.all().stream().filter(session -> session.permissions() == user)
                    .forEach(session -> clients.disconnect(session, caller));
        }
        user.change(rules);
    }

    private static List<String> joined(List<String> words) {
        try {
            return RuleText.joinSelectors(words);
        } catch (InvalidRuleException refused) {
            throw failed(refused.getMessage());
        }
    }

    private static CommandException failed(String reason) {
        return new CommandException(Reply.error("ERR " + reason));
    }

    /// Deletes a user and disconnects its clients. Returns false if there is no such user.
    boolean delete(Bytes name, Session caller) {
        User user = byName.remove(name);
        if (user == null) {
            return false;
        }
        for (Session session : clients.all()) {
            if (session.permissions() == user) {
                session.grant(defaultUser);
                session.deauthenticate();
                clients.disconnect(session, caller);
            }
        }
        return true;
    }

    /// Replaces all users, and disconnects their clients except those of the default user.
    void replace(Map<Bytes, UserRules> users, Session caller) {
        List.copyOf(byName.keySet()).stream().filter(name -> !name.equals(DEFAULT)).forEach(name -> delete(name, caller));
        change(defaultUser, users.getOrDefault(DEFAULT, UserRules.DEFAULT), caller);
        users.forEach(this::declare);
    }

    /// Creates a user, or replaces the rules of an existing one.
    void declare(Bytes name, UserRules rules) {
        find(name).ifPresentOrElse(user -> user.change(rules), () -> create(name, rules));
    }

    /// As in Redis, clients are scanned only if the new rules drop a channel pattern.
    private void disconnectSubscribers(User user, UserRules after, Session caller) {
        ChannelRules remaining = channels(after);
        ChannelRules before = channels(user.rules());
        if (remaining.all() || !before.all() && remaining.patterns().containsAll(before.patterns())) {
            return;
        }
        for (Session session : clients.all()) {
            boolean keepsAll = clients.channelPatterns(session).stream().allMatch(remaining::allowPattern)
                    && clients.channels(session).stream().allMatch(remaining::allow);
            if (session.permissions() == user && !keepsAll) {
                clients.disconnect(session, caller);
            }
        }
    }

    /// The channels of all selectors together.
    private static ChannelRules channels(UserRules rules) {
        boolean all = rules.selectors().stream().anyMatch(selector -> selector.channels().all());
        return all ? ChannelRules.ALL : new ChannelRules(false,
                rules.selectors().stream().flatMap(selector -> selector.channels().patterns().stream()).toList());
    }
}
