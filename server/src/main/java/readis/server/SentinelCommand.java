package readis.server;

import java.io.IOException;
import picocli.CommandLine;

/// `./readis sentinel`: monitors masters and promotes a replica when one fails.
@CommandLine.Command(name = "sentinel", description = "Start a sentinel.", sortOptions = false,
        customSynopsis = "readis sentinel FILE [--DIRECTIVE VALUE...]... [--check-config]",
        footer = {"",
            "FILE names the masters to monitor; the sentinel also saves its state there:", "",
            "  sentinel monitor mymaster 127.0.0.1 6379 2", "",
            "The last number is the quorum: how many sentinels must see the master down."})
final class SentinelCommand extends ServeCommand {

    @Override
    public Integer call() throws IOException, InterruptedException {
        beSentinel();
        return super.call();
    }
}
