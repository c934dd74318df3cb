package readis.replication;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.STALE;

import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// Parses and validates FAILOVER; [Failover] carries it out.
final class FailoverCommand {

    private final ReplicationNode node;
    private final InstantSource clock;
    private final Consumer<ReplicationEvent> events;

    FailoverCommand(ReplicationNode node, InstantSource clock, Consumer<ReplicationEvent> events) {
        this.node = node;
        this.clock = clock;
        this.events = events;
    }

    Command row() {
        return Command.named("failover").group("server").since("6.2.0")
                .summary("Starts a coordinated failover from a server to one of its replicas.").complexity("O(1)")
                .syntax("[TO <target=host port:integer [FORCE]>] [ABORT] [TIMEOUT milliseconds:integer]")
                .flags(ADMIN, NOSCRIPT, STALE).runs(this::failover);
    }

    private Reply failover(Session session, Request request) {
        if (request.size() == 2 && request.word(1).equalsIgnoreCase("abort")) {
            if (!node.failover().isOn()) {
                throw refusal("No failover in progress.");
            }
            events.accept(new ReplicationEvent.FailoverAbortRequested());
        } else {
            ReplicationEvent.FailoverWanted wanted = read(request);
            check(wanted);
            events.accept(wanted);
        }
        return Reply.OK;
    }

    private ReplicationEvent.FailoverWanted read(Request request) {
        Optional<MasterAddress> target = Optional.empty();
        OptionalLong deadline = OptionalLong.empty();
        boolean isForced = false;
        for (int i = 1; i < request.size(); i++) {
            Bytes word = request.word(i);
            int left = request.size() - 1 - i;
            if (word.equalsIgnoreCase("timeout") && left >= 1 && deadline.isEmpty()) {
                deadline = OptionalLong.of(deadline(request.word(++i)));
            } else if (word.equalsIgnoreCase("to") && left >= 2 && target.isEmpty()) {
                target = Optional.of(new MasterAddress(request.word(i + 1).toString(), port(request.word(i + 2))));
                i += 2;
            } else if (word.equalsIgnoreCase("force") && !isForced) {
                isForced = true;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        return new ReplicationEvent.FailoverWanted(target, deadline, isForced);
    }

    private long deadline(Bytes word) {
        long timeout = number(word);
        if (timeout <= 0) {
            throw refusal("FAILOVER timeout must be greater than 0");
        }
        long now = clock.millis();
        return now + Math.min(timeout, Long.MAX_VALUE - now);
    }

    /// An out-of-range port matches no replica.
    private static int port(Bytes word) {
        return Math.clamp(number(word), -1, Integer.MAX_VALUE);
    }

    private static long number(Bytes word) {
        return Integers.parse(word).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
    }

    private void check(ReplicationEvent.FailoverWanted wanted) {
        if (node.failover().isOn()) {
            throw refusal("FAILOVER already in progress.");
        }
        if (!node.isMaster()) {
            throw refusal("FAILOVER is not valid when server is a replica.");
        }
        if (!node.masterRole().hasReplicas()) {
            throw refusal("FAILOVER requires connected replicas.");
        }
        if (wanted.isForced() && (wanted.target().isEmpty() || wanted.deadline().isEmpty())) {
            throw refusal("FAILOVER with force option requires both a timeout and target HOST and IP.");
        }
        wanted.target().ifPresent(this::checkTarget);
    }

    private void checkTarget(MasterAddress target) {
        AttachedReplica replica = node.masterRole().replicas().stream()
                .filter(attached -> attached.isAt(target)).findFirst()
                .orElseThrow(() -> refusal("FAILOVER target HOST and PORT is not a replica."));
        if (replica.state != AttachedReplica.State.ONLINE) {
            throw refusal("FAILOVER target replica is not online.");
        }
    }

    private static CommandException refusal(String reason) {
        return new CommandException(Reply.error("ERR " + reason));
    }
}
