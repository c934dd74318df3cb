package readis.server.admin;

import java.util.concurrent.atomic.LongAdder;
import readis.protocol.command.CommandTable;
import readis.security.Security;
import readis.server.config.AdminSettings;
import readis.server.network.ClientServices;
import readis.server.process.CommandThreadQueue;
import readis.storage.Keyspace;

/// What the admin pages need of the server.
///
/// @param commands counts the pages' own commands, to separate them from client traffic
/// @param queue submits work to the command thread, which owns `clients`, `security`, `table` and `keyspace`
public record AdminServices(ClientServices clients, Security security, CommandTable table, Keyspace keyspace,
        CommandThreadQueue queue, LongAdder commands) {

    public AdminServices(ClientServices clients, Security security, CommandTable table, Keyspace keyspace,
            CommandThreadQueue queue) {
        this(clients, security, table, keyspace, queue, new LongAdder());
    }

    AdminSettings settings() {
        return clients.settings().admin();
    }
}
