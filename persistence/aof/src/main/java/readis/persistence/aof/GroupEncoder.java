package readis.persistence.aof;

import java.time.InstantSource;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.WireBuffer;
import readis.storage.Effect;
import readis.storage.EffectEncoder;
import readis.storage.Effects.Audience;

/// Turns groups of effects into the bytes of the log (Redis: `feedAppendOnlyFile`): an [EffectEncoder], and the time.
///
/// Owned by the command thread.
final class GroupEncoder {

    private final InstantSource clock;
    private final EffectEncoder effects = new EffectEncoder(Audience.LOG);
    private long lastSecond;

    GroupEncoder(InstantSource clock) {
        this.clock = clock;
    }

    /// The next effect goes to another file, which says by itself which database is meant.
    void beginFile() {
        effects.forgetSelectedDatabase();
    }

    /// Appends `group`, as far as it is for the log, to `out`.
    ///
    /// @param dated whether to say when it happened, if the last time was in another second
    void encode(List<Effect> group, boolean dated, WireBuffer out) {
        if (dated && effects.concerns(group)) {
            date(out);
        }
        effects.encode(group, out);
    }

    private void date(WireBuffer out) {
        long second = clock.millis() / 1000;
        if (second > lastSecond) {
            lastSecond = second;
            out.write(annotation(second).toArray());
        }
    }

    /// A line that tells the time now.
    Bytes date() {
        return annotation(clock.millis() / 1000);
    }

    private static Bytes annotation(long second) {
        return Bytes.of("#TS:" + second + "\r\n");
    }
}
