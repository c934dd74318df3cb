package readis.server.debug;

import java.util.stream.Stream;
import readis.protocol.command.CommandHandler;

/// A DEBUG subcommand. As in Redis, these are not in the command table.
///
/// @param usage how it is called, its name first
/// @param min the minimum number of words in the request
/// @param help its text in DEBUG HELP, which omits subcommands without one
record DebugSubcommand(String usage, int min, int max, CommandHandler handler, String... help) {

    String name() {
        return usage.split(" ", 2)[0];
    }

    Stream<String> helpLines() {
        Stream<String> lines = Stream.concat(Stream.of(usage), Stream.of(help).map(line -> "    " + line));
        return help.length == 0 ? Stream.empty() : lines;
    }
}
