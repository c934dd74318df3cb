package readis.server.admin;

import java.util.concurrent.atomic.LongAdder;
import readis.security.Security;
import readis.server.config.AdminSettings;
import readis.server.network.ClientServices;
import readis.server.process.CommandThreadQueue;

/// What the admin pages need of the server.
///
/// @param commands counts the pages' own commands, to separate them from client traffic
/// @param queue submits work to the command thread, which owns `clients` and `security`
public record AdminServices(ClientServices clients, Security security, CommandThreadQueue queue, LongAdder commands) {

    public AdminServices(ClientServices clients, Security security, CommandThreadQueue queue) {
        this(clients, security, queue, new LongAdder());
    }

    AdminSettings settings() {
        return clients.settings().admin();
    }
}
