package readis.protocol.command;

import java.util.function.Predicate;
import java.util.function.Supplier;
import readis.protocol.RespVersion;

/// What the server remembers about one client between its requests.
///
/// A room that needs to remember more keeps it here under an [Attachment] of its own, so that it goes away with the client.
///
/// Owned by the command thread.
public final class Session {

    /// The name under which a room keeps its state in each session. Each one made is a name of its own.
    public record Attachment<T>(Supplier<T> initial) {
    }

    private final long id;
    private final AttachedStates states;
    private RespVersion version = RespVersion.RESP2;
    private boolean authenticated;
    private int database;
    private int databaseOutside;
    private boolean isConfined;
    private boolean closing;
    private boolean blocked;
    private boolean mayBlock = true;
    private boolean isScript;
    private boolean isReplay;
    private boolean isReplayedScript;
    private Permissions permissions = Permissions.ALL;

    /// A client that has just come.
    ///
    /// @param id never given twice while the server runs, growing
    /// @param authenticated whether it needs to show no password
    public Session(long id, boolean authenticated) {
        this(id, authenticated, new AttachedStates());
    }

    private Session(long id, boolean authenticated, AttachedStates states) {
        this.id = id;
        this.authenticated = authenticated;
        this.states = states;
    }

    /// The same client, as a script of his has it: what the rooms know of him is shared, the script begins in his database,
    /// and its own choices of database and dialect end with it. Nobody waits inside.
    public Session forScript() {
        Session script = new Session(id, authenticated, states);
        script.database = database;
        script.isConfined = isConfined;
        script.mayBlock = false;
        script.isScript = true;
        script.isReplayedScript = isReplay;
        script.permissions = permissions;
        return script;
    }

    /// A client who repeats what has happened elsewhere, as a log tells it: it needs no password and never waits, and no
    /// command may refuse it what it did then (Redis: `mustObeyClient`). Its id is that of nobody.
    public static Session forReplay() {
        return forReplay(0);
    }

    /// The same for a master that says what has happened: it is a client, and has an id.
    public static Session forReplay(long id) {
        Session replay = new Session(id, true);
        replay.isReplay = true;
        return replay;
    }

    public long id() {
        return id;
    }

    /// The dialect in which replies are written.
    public RespVersion version() {
        return version;
    }

    public void speak(RespVersion dialect) {
        version = dialect;
    }

    /// The index of the database that `SELECT` chose.
    public int database() {
        return database;
    }

    public void select(int index) {
        if (isConfined) {
            databaseOutside = 0;
        } else {
            database = index;
        }
    }

    /// From now on the client is in this database, and sees no other: to it, it is number 0 and the only one.
    public void confineTo(int index) {
        databaseOutside = isConfined ? databaseOutside : database;
        database = index;
        isConfined = true;
    }

    /// The client may choose among all databases again, and is in the one whose number it has chosen last.
    public void release() {
        database = databaseOutside;
        isConfined = false;
    }

    /// Whether the client is [confined][#confineTo] to its database.
    public boolean isConfined() {
        return isConfined;
    }

    public boolean isAuthenticated() {
        return authenticated;
    }

    public void authenticate() {
        authenticated = true;
    }

    /// Makes the client a stranger again, who has shown no password.
    public void deauthenticate() {
        authenticated = false;
    }

    /// What the client may do; everything, until it is given a user.
    public Permissions permissions() {
        return permissions;
    }

    public void grant(Permissions granted) {
        permissions = granted;
    }

    /// Whether the connection ends once the replies so far are written.
    public boolean isClosing() {
        return closing;
    }

    public void closeAfterReply() {
        closing = true;
    }

    /// Whether the client waits for something to happen: until then none of its requests is run.
    public boolean isBlocked() {
        return blocked;
    }

    /// Whether this is a client as his script has it.
    public boolean isScript() {
        return isScript;
    }

    /// Whether this is a client [for replay][#forReplay].
    public boolean isReplay() {
        return isReplay;
    }

    /// Whether this is the script of a client for replay, as an old master or an old AOF sends it.
    public boolean isReplayedScript() {
        return isReplayedScript;
    }

    /// Whether its commands may make it wait. Inside a transaction or a script nobody waits.
    public boolean mayBlock() {
        return mayBlock && !isReplay;
    }

    public void allowBlocking(boolean allowed) {
        mayBlock = allowed;
    }

    public void block() {
        blocked = true;
    }

    public void unblock() {
        blocked = false;
    }

    /// Forgets the state behind each attachment that `isGone`: its owner has left the server.
    public void detach(Predicate<Attachment<?>> isGone) {
        states.remove(isGone);
    }

    /// The state that the owner of `attachment` keeps for this client.
    public <T> T attached(Attachment<T> attachment) {
        return states.get(attachment);
    }
}
