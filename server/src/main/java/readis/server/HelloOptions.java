package readis.server;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.server.client.ClientState;

/// The options after `HELLO protover`. All are parsed before any takes effect, so a failed HELLO changes nothing.
record HelloOptions(Optional<Login> login, Optional<Bytes> clientName) {

    record Login(Bytes user, Bytes password) {
    }

    /// Parses `request`; the last occurrence of an option wins.
    static HelloOptions of(Request request) {
        HelloOptions options = new HelloOptions(Optional.empty(), Optional.empty());
        int position = 2;
        while (position < request.size()) {
            Bytes option = request.word(position);
            int follow = request.size() - position - 1;
            if (option.equalsIgnoreCase("auth") && follow >= 2) {
                Login login = new Login(request.word(position + 1), request.word(position + 2));
                options = new HelloOptions(Optional.of(login), options.clientName);
                position += 3;
            } else if (option.equalsIgnoreCase("setname") && follow >= 1) {
                Bytes name = ClientState.checkedName(request.word(position + 1));
                options = new HelloOptions(options.login, Optional.of(name));
                position += 2;
            } else {
                throw new CommandException(Reply.error("ERR Syntax error in HELLO option '" + Errors.shown(option) + "'"));
            }
        }
        return options;
    }
}
