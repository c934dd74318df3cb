package readis.namespaces;

import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Errors;

/// The error replies, which also say how to fix the problem.
final class NamespaceErrors {

    static final Reply.Error INVALID_NAME = Reply.error(
            "ERR a namespace name must be a letter followed by at most 63 letters, digits or characters from '-_.:'");
    static final Reply.Error ONE_DATABASE = Reply.error("ERR a namespace is a database, and this server has only "
            + "database 0: raise 'databases' in the configuration and restart (not possible in cluster mode)");
    static final Reply.Error NO_DATABASE_LEFT = Reply.error("ERR no database is left for a new namespace (it must be empty "
            + "and unnamed): free one with NSDEL, choose one with the DB option, or raise 'databases' in the configuration "
            + "and restart");

    private NamespaceErrors() {
    }

    static Reply.Error unknown(String name) {
        return Reply.error("ERR no such namespace: '%s'".formatted(Errors.shown(Bytes.ofLatin1(name))));
    }

    static Reply.Error exists(Namespace namespace) {
        return Reply.error("ERR the namespace '%s' exists already, as database %s: use NSLIMIT to change its limits"
                .formatted(namespace.name(), namespace.database()));
    }

    static Reply.Error missingHome(String name) {
        return Reply.error("ERR your user belongs to the namespace '%s', which does not exist: an administrator can create "
                .formatted(Errors.shown(Bytes.ofLatin1(name))) + "it with NSCREATE");
    }

    static Reply.Error hasKeys(Namespace namespace, int keys) {
        return Reply.error(("ERR the namespace '%1$s' has keys, %2$s in total: use NSDEL %1$s FLUSH to delete them, or "
                + "NSDEL %1$s KEEP to leave them in database %3$s").formatted(namespace.name(), keys, namespace.database()));
    }

    static Reply.Error hasUsers(Namespace namespace, Bytes user) {
        return Reply.error(("ERR users belong to the namespace '%s', such as '%s': first delete them with ACL DELUSER, or "
                + "unbind them with ACL SETUSER").formatted(namespace.name(), Errors.shown(user)));
    }

    static Reply.Error tooManyKeys(Namespace namespace) {
        return Reply.error("NSFULL the namespace '%s' has a key limit of %s: delete keys, or raise MAXKEYS with NSLIMIT"
                .formatted(namespace.name(), namespace.limits().keys()));
    }

    static Reply.Error tooMuchMemory(Namespace namespace) {
        return Reply.error(
                "NSFULL the namespace '%s' has a memory limit of %s bytes: delete keys, or raise MAXMEMORY with NSLIMIT"
                .formatted(namespace.name(), namespace.limits().memory()));
    }
}
