package readis.server.heap;

import static readis.protocol.command.CommandFlag.ALLOW_BUSY;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import readis.expiration.Eviction;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate.Verdict;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.process.Log;
import readis.storage.Effects;
import readis.storage.MemoryLimit;
import readis.transactions.Transactions;

/// Refuses writes before the heap is full, by the server's own count of data and buffers.
///
/// Above the *limit*, [HeapShare#LIMIT], it refuses what `maxmemory` would. A cache evicts down to the limit first, so it is
/// not refused. Redis lets some writes add data beyond `maxmemory`, but a heap cannot grow, so these stop at the *ceiling*,
/// [HeapShare#CEILING]. See docs/decisions/0037-heap-limit.md.
///
/// Owned by the command thread.
public final class HeapLimit implements Subsystem, MemoryLimit {

    private static final Log LOG = Log.of(HeapLimit.class);
    private static final Verdict REFUSED = new Verdict.Answer(Errors.HEAP_FULL);
    /// A script that only deletes is refused too, because the gate cannot know what it would do next.
    private static final Verdict SCRIPT_REFUSED = new Verdict.Answer(Reply.error("OOM command not allowed in a script when "
            + "it could fill the Java heap. Delete keys with a plain command, such as DEL, or raise -Xmx."));
    private static final long MB = 1 << 20;

    /// A script may add this much even above the ceiling, so that one that has popped a job can still store it.
    private static final long SCRIPT_ALLOWANCE = MB;

    /// The commands that can add data although they lack the flag `denyoom` (law SRV-84).
    private static final Set<String> GROWING = Set.of("expire", "pexpire", "expireat", "pexpireat", "getex", "hgetex",
            "rename", "renamenx", "move", "smove", "xreadgroup", "xclaim", "xautoclaim");

    private final long limit;
    private final long ceiling;
    private final long near;
    private final LongSupplier used;
    private final Eviction eviction;
    private final Transactions transactions;
    private final BooleanSupplier scriptAllowsOom;
    private final Effects effects;
    private boolean isNear = true;
    /// Whether the running request began above the limit. Nothing is evicted inside a script, so it is not asked again.
    private boolean beganAboveLimit;
    /// Whether the last request that was counted is EXEC.
    private boolean isTransaction;
    /// The session of the last script that has written. Each run of a script has a new one.
    private Optional<Session> writingScript = Optional.empty();
    private boolean isFirstWriteOfScript;
    private long usedBeforeScript;
    private long checkedMaxmemory;

    /// @param used the size of data and buffers; like `heap`, in bytes
    /// @param scriptAllowsOom whether the running script has the flag `allow-oom`
    public HeapLimit(long heap, LongSupplier used, Eviction eviction, Transactions transactions,
            BooleanSupplier scriptAllowsOom, Effects effects) {
        this.limit = HeapShare.LIMIT.of(heap);
        this.ceiling = HeapShare.CEILING.of(heap);
        this.near = HeapShare.NEAR.of(heap);
        this.used = used;
        this.eviction = eviction;
        this.transactions = transactions;
        this.scriptAllowsOom = scriptAllowsOom;
        this.effects = effects;
    }

    /// The limit in bytes.
    public long limit() {
        return limit;
    }

    /// The bytes that are left below the ceiling.
    @Override
    public long room() {
        return ceiling - used.getAsLong();
    }

    /// A refusal must not leave half the work of a transaction, a script or a module's command. A cache evicts instead.
    @Override
    public boolean mayRefuseResult(Session session) {
        boolean beginsScript = writingScript.equals(Optional.of(session)) && isFirstWriteOfScript && !isTransaction
                && !scriptAllowsOom.getAsBoolean();
        return (!effects.isInside() || beginsScript) && !eviction.canEvict();
    }

    /// The gate for a client's request. Eviction must have run before it.
    public Verdict check(Session session, Command command, Request request) {
        if (!needsCount(command) || session.isReplay()) {
            return Verdict.PASS;
        }
        isTransaction = command.name().equals("exec");
        // A cache can be slightly above the limit: eviction takes time, and can itself take memory.
        beganAboveLimit = count() > limit && !eviction.keepsLimit();
        boolean refuses = beganAboveLimit
                && (transactions.has(session, command, request, DENYOOM) || room() < 0 && requestGrows(session, command));
        return refuses ? REFUSED : Verdict.PASS;
    }

    /// Counting would slow every SET. Far below the limit, one count per round is enough for the commands that add about as
    /// much as their request holds. A command that runs during a busy script must not change what that script began with.
    private boolean needsCount(Command command) {
        if (command.has(READONLY) || command.has(ALLOW_BUSY)) {
            return false;
        }
        return isNear || !(command.has(FAST) || command.name().equals("set"));
    }

    /// Counts data and buffers, in bytes. To be called before a request that runs outside the loop's rounds.
    public long count() {
        long bytes = used.getAsLong();
        isNear = bytes > near;
        return bytes;
    }

    private boolean requestGrows(Session session, Command command) {
        return isTransaction ? transactions.hasQueued(session, HeapLimit::grows) : grows(command);
    }

    private static boolean grows(Command command) {
        return command.has(DENYOOM) || GROWING.contains(command.name());
    }

    /// The gate for the commands of a script. Nothing can undo its writes, so it is refused at the first one if possible.
    public Verdict checkScript(Session script, Command command, Request request) {
        if (!command.has(WRITE)) {
            return Verdict.PASS;
        }
        long bytes = used.getAsLong();
        isFirstWriteOfScript = !writingScript.equals(Optional.of(script));
        if (!isFirstWriteOfScript) {
            boolean isRunaway = bytes > ceiling && bytes - usedBeforeScript > SCRIPT_ALLOWANCE;
            return isRunaway && grows(command) ? SCRIPT_REFUSED : Verdict.PASS;
        }
        boolean isFull = (bytes > ceiling && !eviction.isUnfinished()) || (beganAboveLimit && command.has(DENYOOM));
        if (isFull && !scriptAllowsOom.getAsBoolean()) {
            return SCRIPT_REFUSED;
        }
        writingScript = Optional.of(script);
        usedBeforeScript = bytes;
        return Verdict.PASS;
    }

    @Override
    public void beforeSleep() {
        count();
    }

    /// Warns once of each `maxmemory` that the heap does not allow.
    @Override
    public void tick() {
        long maxmemory = eviction.limit();
        if (maxmemory != checkedMaxmemory && maxmemory > limit) {
            LOG.warning("maxmemory is {} MB, but the Java heap allows only {} MB, so that is the limit. To use all of "
                    + "maxmemory, raise -Xmx in READIS_JAVA_OPTS.", Math.ceilDiv(maxmemory, MB), limit / MB);
        }
        checkedMaxmemory = maxmemory;
    }
}
