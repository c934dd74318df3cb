package readis.server.admin;

import java.util.concurrent.atomic.LongAdder;
import readis.security.Security;
import readis.server.config.AdminSettings;
import readis.server.network.ClientServices;
import readis.server.process.CommandThreadQueue;

/// What the admin pages need of the server.
///
/// @param commands how many commands the pages have run by themselves: what is not the work of clients
/// @param queue the way to the command thread, to which `clients` and `security` belong
public record AdminServices(ClientServices clients, Security security, CommandThreadQueue queue, LongAdder commands) {

    public AdminServices(ClientServices clients, Security security, CommandThreadQueue queue) {
        this(clients, security, queue, new LongAdder());
    }

    AdminSettings settings() {
        return clients.settings().admin();
    }
}
