package readis.server.debug;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.MemorySize;

/// The DEBUG subcommands that change how other parts of the server behave until they are called again.
///
/// Owned by the command thread.
public final class DebugSwitches {

    private static final Reply BAD_THRESHOLD =
            Reply.error("ERR argument must be a memory value bigger than 1 and smaller than 4gb");
    private static final long LARGEST_THRESHOLD = (1L << 32) - (1L << 20);
    private static final Pattern ANY_NUMBER_BUT_0 = Pattern.compile("\\s*[-+]?0*[1-9]");

    private final List<DebugSubcommand> subcommands = List.of(
            new DebugSubcommand("PAUSE-CRON <0|1>", 3, 3, (_, request) -> pauseTicks(request.word(2)),
                    "Stop periodic cron job processing."),
            new DebugSubcommand("QUICKLIST-PACKED-THRESHOLD <size>", 3, 3, (_, request) -> isolateElements(request.word(2)),
                    "Sets the threshold for elements to be inserted as plain vs packed nodes",
                    "Default value is 1GB, allows values up to 4GB. Setting to 0 restores to default."),
            new DebugSubcommand("SET-ACTIVE-EXPIRE <0|1>", 3, 3, (_, request) -> expireActively(request.word(2)),
                    "Setting it to 0 disables expiring keys in background when they are not",
                    "accessed (otherwise the Redis behavior). Setting it to 1 reenables back the",
                    "default."),
            new DebugSubcommand("SET-DISABLE-DENY-SCRIPTS <0|1>", 3, 3, (_, request) -> openToScripts(request.word(2))));
    private final Consumer<Boolean> activeExpiry;
    private final Consumer<Boolean> everyCommandInScripts;
    private final LongConsumer isolation;
    private boolean ticksArePaused;

    /// @param activeExpiry enables or disables active expiry
    /// @param everyCommandInScripts lets scripts call commands that are normally forbidden to them
    /// @param isolation sets the size in bytes at which a list element gets its own node
    public DebugSwitches(Consumer<Boolean> activeExpiry, Consumer<Boolean> everyCommandInScripts, LongConsumer isolation) {
        this.activeExpiry = activeExpiry;
        this.everyCommandInScripts = everyCommandInScripts;
        this.isolation = isolation;
    }

    List<DebugSubcommand> subcommands() {
        return subcommands;
    }

    private Reply expireActively(Bytes wanted) {
        activeExpiry.accept(isNotZero(wanted));
        return Reply.OK;
    }

    private Reply openToScripts(Bytes wanted) {
        everyCommandInScripts.accept(isNotZero(wanted));
        return Reply.OK;
    }

    private Reply pauseTicks(Bytes wanted) {
        ticksArePaused = isNotZero(wanted);
        return Reply.OK;
    }

    /// Whether periodic tasks are paused.
    public boolean ticksArePaused() {
        return ticksArePaused;
    }

    /// As in C, non-numeric text parses as 0.
    static boolean isNotZero(Bytes word) {
        return ANY_NUMBER_BUT_0.matcher(word.toLatin1()).lookingAt();
    }

    private Reply isolateElements(Bytes size) {
        try {
            isolation.accept(threshold(size.toLatin1()));
            return Reply.OK;
        } catch (IllegalArgumentException | ArithmeticException noThreshold) {
            return BAD_THRESHOLD;
        }
    }

    private static long threshold(String size) {
        long bytes = MemorySize.parse(size);
        if (bytes > LARGEST_THRESHOLD) {
            throw new IllegalArgumentException("more than " + LARGEST_THRESHOLD);
        }
        return bytes;
    }
}
