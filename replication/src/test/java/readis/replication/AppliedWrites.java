package readis.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import readis.protocol.Request;
import readis.storage.Effect;

/// The data set of a [SimulatedServer]: the list of all writes that it has applied. No write overwrites another, so a lost,
/// duplicated or reordered write stays visible.
final class AppliedWrites {

    private final Consumer<List<Effect>> propagate;
    private List<String> writes = new ArrayList<>();
    private int database;
    private Optional<List<Request>> transaction = Optional.empty();

    AppliedWrites(Consumer<List<Effect>> propagate) {
        this.propagate = propagate;
    }

    List<String> writes() {
        return writes;
    }

    void replaceWith(List<String> loaded) {
        writes = new ArrayList<>(loaded);
    }

    /// The database that the master's stream has selected.
    int database() {
        return database;
    }

    void select(int index) {
        database = index;
    }

    /// Keeps only the hash of a value, so that snapshots and reports stay short.
    void execute(List<Effect> group) {
        for (Effect effect : group) {
            Request request = effect.request();
            String hash = request.size() > 2 ? " #" + Integer.toHexString(request.word(2).hashCode()) : "";
            writes.add(effect.database() + " " + request.word(1) + hash);
        }
        propagate.accept(group);
    }

    /// Applies a request from the master. As on a real connection, a transaction is queued until its EXEC.
    void apply(Request request) {
        switch (request.name().toString()) {
            case "MULTI" -> transaction = transaction.or(() -> Optional.of(new ArrayList<>()));
            case "EXEC" -> {
                transaction.ifPresent(queued -> queued.forEach(this::run));
                transaction = Optional.empty();
            }
            default -> transaction.ifPresentOrElse(queued -> queued.add(request), () -> run(request));
        }
    }

    void discardTransaction() {
        transaction = Optional.empty();
    }

    private void run(Request request) {
        switch (request.name().toString()) {
            case "SELECT" -> select(Integer.parseInt(request.word(1).toString()));
            case "APPEND" -> execute(List.of(new Effect(database, request)));
            default -> { }
        }
    }
}
