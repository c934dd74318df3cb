package readis.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Errors;

/// What several clients should hear, in the plainest way: a diary of all changes in which EXEC reads up.
final class TransactionModel {

    /// A watched key: how long the diary was, and whether the key was there.
    private record Watch(String place, int since, boolean wasThere) {
    }

    private static final class Client {
        private int database;
        private boolean queueing;
        private boolean broken;
        private final List<String> queue = new ArrayList<>();
        private final Set<Watch> watches = new HashSet<>();

        void end() {
            queueing = false;
            broken = false;
            queue.clear();
            watches.clear();
        }
    }

    private static final Set<String> AT_ONCE = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "RESET");
    private static final Set<String> WRONG_ARITY = Set.of("GET", "WATCH", "MULTI x", "DISCARD x");

    private final Map<Integer, Client> clients = new HashMap<>();
    private final DataModel data = new DataModel();

    void pass(long milliseconds) {
        data.pass(milliseconds);
    }

    void leave(int client) {
        clients.remove(client);
    }

    /// Returns the reply, or [Reply#NONE] for a step that is no request.
    Reply take(Step step) {
        switch (step) {
            case Step.Ask(int client, String line) -> {
                return ask(client, line);
            }
            case Step.Refuse(int client, String line, String error) -> {
                return refuse(clients.computeIfAbsent(client, _ -> new Client()), line, error);
            }
            case Step.Pass(long milliseconds) -> pass(milliseconds);
            case Step.Leave(int client) -> leave(client);
            case Step.Event event -> data.cause(event);
        }
        return Reply.NONE;
    }

    private static Reply refuse(Client client, String line, String error) {
        if (line.equalsIgnoreCase("EXEC")) {
            client.end();
            return Reply.error(error.equals("MOVED") ? error : "EXECABORT Transaction discarded because of: " + error);
        }
        client.broken = client.queueing;
        return Reply.error(error);
    }

    Reply ask(int number, String line) {
        Client client = clients.computeIfAbsent(number, _ -> new Client());
        String[] words = line.split(" ");
        if (words[0].equals("NOPE") || WRONG_ARITY.contains(line)) {
            client.broken = client.queueing;
            return words[0].equals("NOPE") ? Errors.unknownCommand(Request.of(words))
                    : Errors.wrongArity(words[0].toLowerCase(Locale.ROOT));
        }
        if (line.equals("SAVE")) {
            return client.queueing ? refuse(client, line, "ERR Command not allowed inside a transaction") : Reply.OK;
        }
        if (client.queueing && !AT_ONCE.contains(words[0])) {
            client.queue.add(line);
            return Reply.simple("QUEUED");
        }
        return switch (words[0]) {
            case "MULTI" -> multi(client);
            case "EXEC" -> exec(client, words);
            case "DISCARD" -> discard(client);
            case "WATCH" -> watch(client, words);
            case "RESET" -> {
                leave(number);
                yield Reply.simple("RESET");
            }
            case "UNWATCH" -> {
                client.watches.clear();
                yield Reply.OK;
            }
            default -> answer(client, words);
        };
    }

    private Reply multi(Client client) {
        if (client.queueing) {
            return Reply.error("ERR MULTI calls can not be nested");
        }
        client.queueing = true;
        return Reply.OK;
    }

    private Reply exec(Client client, String[] words) {
        if (words.length > 1) {
            client.end();
            return Reply.error("EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command");
        }
        if (!client.queueing) {
            return Reply.error("ERR EXEC without MULTI");
        }
        boolean broken = client.broken;
        boolean changed = client.watches.stream().anyMatch(this::hasChanged);
        List<String> queue = List.copyOf(client.queue);
        client.end();
        if (broken) {
            return Reply.error("EXECABORT Transaction discarded because of previous errors.");
        }
        return changed ? Reply.NULL_ARRAY
                : new Reply.Array(queue.stream().map(line -> queued(client, line.split(" "))).toList());
    }

    /// UNWATCH may be queued, too, but has nothing left to do then.
    private Reply queued(Client client, String[] words) {
        return words[0].equals("UNWATCH") ? Reply.OK : answer(client, words);
    }

    private boolean hasChanged(Watch watch) {
        return data.hasChangedSince(watch.since, watch.place) || watch.wasThere && !data.isThere(watch.place);
    }

    private Reply discard(Client client) {
        if (!client.queueing) {
            return Reply.error("ERR DISCARD without MULTI");
        }
        client.end();
        return Reply.OK;
    }

    private Reply watch(Client client, String[] words) {
        if (client.queueing) {
            return Reply.error("ERR WATCH inside MULTI is not allowed");
        }
        for (int i = 1; i < words.length; i++) {
            String place = place(client, words[i]);
            client.watches.add(new Watch(place, data.changeCount(), data.isThere(place)));
        }
        return Reply.OK;
    }

    private static String place(Client client, String key) {
        return client.database + ":" + key;
    }

    private Reply answer(Client client, String[] words) {
        switch (words[0]) {
            case "SELECT" -> client.database = Integer.parseInt(words[1]);
            case "FLUSHDB" -> data.flush(client.database);
            case "FLUSHALL" -> data.flushAll();
            case "DEBUG" -> {
                return Reply.error(words[2]);
            }
            case "SWAPDB" -> {
                if (!words[1].equals(words[2])) {
                    data.swap();
                }
            }
            default -> {
                return data.answerAbout(place(client, words[1]), words);
            }
        }
        return Reply.OK;
    }

    /// What lives now: place to value.
    Map<String, Bytes> contents() {
        return data.contents();
    }
}
