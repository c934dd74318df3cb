package readis.storage;

import java.util.List;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.storage.Effects.Audience;

/// Encodes groups of effects as commands for the AOF or replicas (Redis: `propagatePendingCommands`).
///
/// Multiple effects of one command are wrapped in MULTI and EXEC, to be applied atomically. A SELECT is inserted whenever
/// the database changes.
///
/// Owned by the command thread.
public final class EffectEncoder {

    private static final Request MULTI = Request.of("MULTI");
    private static final Request EXEC = Request.of("EXEC");
    private static final int NONE = -1;

    private final Audience reader;
    private int database = NONE;

    /// @param reader which effects are encoded, beside those for all: [Audience#LOG] or [Audience#REPLICAS]
    public EffectEncoder(Audience reader) {
        this.reader = reader;
    }

    /// Forces a SELECT before the next effect, for a new reader that does not know the current database.
    public void forgetSelectedDatabase() {
        database = NONE;
    }

    /// The index of the database of the last effect; 0 when the next one names its own.
    public int database() {
        return Math.max(0, database);
    }

    /// Whether `group` has an effect for this reader.
    public boolean concerns(List<Effect> group) {
        return count(group) > 0;
    }

    private int count(List<Effect> group) {
        int count = 0;
        for (Effect effect : group) {
            count += isForReader(effect) ? 1 : 0;
        }
        return count;
    }

    private boolean isForReader(Effect effect) {
        return effect.audience() == Audience.ALL || effect.audience() == reader;
    }

    /// Appends this reader's effects from `group` to `out`. Appends nothing on failure, such as running out of memory.
    public void encode(List<Effect> group, WireBuffer out) {
        long length = out.length();
        int selected = database;
        try {
            encodeAll(group, out);
        } catch (RuntimeException | OutOfMemoryError failed) {
            out.truncate(length);
            database = selected;
            throw failed;
        }
    }

    private void encodeAll(List<Effect> group, WireBuffer out) {
        boolean isTransaction = count(group) > 1;
        if (isTransaction) {
            RequestEncoder.encode(MULTI, out);
        }
        for (Effect effect : group) {
            if (isForReader(effect)) {
                encode(effect, out);
            }
        }
        if (isTransaction) {
            RequestEncoder.encode(EXEC, out);
        }
    }

    private void encode(Effect effect, WireBuffer out) {
        if (effect.database() != database) {
            database = effect.database();
            RequestEncoder.encode(Request.of("SELECT", String.valueOf(database)), out);
        }
        RequestEncoder.encode(effect.request(), out);
    }
}
