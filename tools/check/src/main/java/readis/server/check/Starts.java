package readis.server.check;

import java.time.Duration;
import java.util.Optional;

/// How long each start of one program may take, and whether the starts show that the student's own code has run.
final class Starts {

    private final Duration first;
    private final Duration usual;
    private int launched;
    private int listened;
    private boolean wasSlow;
    private boolean wasLate;
    private Optional<Integer> otherPort = Optional.empty();

    /// @param first may be longer, because a toolchain such as Go's fills its cache then
    Starts(Duration first, Duration usual) {
        this.first = first;
        this.usual = usual;
    }

    Duration nextTimeout() {
        return launched++ == 0 ? first : usual;
    }

    /// Notes how a start has turned out, when its stage is over.
    void record(Target target) {
        listened += target.hasListened() ? 1 : 0;
        wasSlow |= target.timeToListen().filter(time -> time.compareTo(usual) > 0).isPresent();
        wasLate |= target.noStart().equals(Optional.of(NoStart.NOT_LISTENING));
        otherPort = otherPort.or(target::otherPort);
    }

    /// Where the program has listened instead of on the port that it was given.
    Optional<Integer> otherPort() {
        return otherPort;
    }

    boolean hasListened() {
        return listened > 0;
    }

    /// Whether the program seems to need the first start's longer time at every start.
    boolean wasOnlyFirstInTime() {
        return listened == 1 && wasSlow && wasLate;
    }
}
