package readis.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;

/// The arguments of `MIGRATE host port key|"" database timeout [COPY] [REPLACE] [AUTH password | AUTH2 user password] [KEYS
/// key ...]`.
///
/// @param login the AUTH command to send first
record MigrateOptions(List<Bytes> keys, long database, int timeout, boolean copies, boolean replaces,
        Optional<Request> login) {

    private static final int KEY = 3;
    private static final int FIRST_OPTION = 6;
    private static final int DEFAULT_TIMEOUT = 1000;

    static MigrateOptions parse(Request request) {
        boolean copies = false;
        boolean replaces = false;
        Optional<Request> login = Optional.empty();
        List<Bytes> keys = List.of(request.word(KEY));
        int position = FIRST_OPTION;
        while (position < request.size()) {
            String option = request.word(position).toLowerCase().toLatin1();
            int words = 1;
            switch (option) {
                case "copy" -> copies = true;
                case "replace" -> replaces = true;
                case "auth", "auth2" -> {
                    words = option.equals("auth") ? 2 : 3;
                    login = Optional.of(login(request, position, words));
                }
                case "keys" -> {
                    requireNoKey(request);
                    keys = request.words().subList(position + 1, request.size());
                    words = request.size() - position;
                }
                default -> throw new CommandException(Errors.SYNTAX);
            }
            position += words;
        }
        int timeout = (int) Math.min(NodeChanges.integer(request.word(5)), Integer.MAX_VALUE);
        long database = NodeChanges.integer(request.word(4));
        return new MigrateOptions(keys, database, timeout <= 0 ? DEFAULT_TIMEOUT : timeout, copies, replaces, login);
    }

    private static Request login(Request request, int position, int words) {
        if (position + words > request.size()) {
            throw new CommandException(Errors.SYNTAX);
        }
        List<Bytes> credentials = request.words().subList(position + 1, position + words);
        return Request.of(Stream.concat(Stream.of(Bytes.of("AUTH")), credentials.stream())
                .toList());
    }

    private static void requireNoKey(Request request) {
        if (!request.word(KEY).isEmpty()) {
            throw SlotChanges.error("When using MIGRATE KEYS option, the key argument must be set to the empty string");
        }
    }
}
