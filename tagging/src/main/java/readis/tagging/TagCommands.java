package readis.tagging;

import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.METADATA;
import static readis.protocol.command.CommandFlag.OWN_DATABASE;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.ScanOptions;
import readis.storage.ScanStep;
import readis.storage.Value;
import readis.storage.modules.ModuleContext;

/// The commands on all keys with a tag: INVALIDATE, TAGKEYS, TAGCOUNT, TAGINFO, TAGDEL; and TAGSCAN, which lists the tags.
///
/// They name no key, so the ACL gate checks none: each command skips the keys that its user may not read or write.
/// In a cluster those that read answer for the node that is asked, as DBSIZE does.
final class TagCommands {

    private static final String[] SUMMED = {"request_policy:all_shards", "response_policy:agg_sum"};

    private final ModuleContext server;
    private final TaggedKeys tagged;
    private final Invalidation invalidation;
    private final Confirmations confirmations;

    TagCommands(ModuleContext server, TaggedKeys tagged, Invalidation invalidation, Confirmations confirmations) {
        this.server = server;
        this.tagged = tagged;
        this.invalidation = invalidation;
        this.confirmations = confirmations;
    }

    List<Command> rows() {
        return List.of(
                Command.named("invalidate").summary("Deletes all keys with any of the tags. Returns the number deleted.")
                        .complexity("O(N) with N being the number of keys deleted.")
                        .syntax("tag...").flags(WRITE, OWN_DATABASE).runs(everywhere("INVALIDATE")),
                Command.named("tagdel").summary("Removes a tag from all keys. Returns the number of keys that had it.")
                        .complexity("O(N) with N being the number of keys with the tag.")
                        .syntax("tag").flags(WRITE, OWN_DATABASE, METADATA).runs(everywhere("TAGDEL")),
                Command.named("tagkeys").summary("Returns the keys with a tag, all at once or incrementally with a cursor.")
                        .complexity("O(N) with N being the number of keys with the tag; O(1) for each call with a cursor.")
                        .syntax("tag [cursor:integer [MATCH pattern:pattern] [COUNT count:integer]]")
                        .flags(READONLY, OWN_DATABASE)
                        .tips("nondeterministic_output_order", "request_policy:all_shards").runs(this::keys),
                Command.named("tagscan").summary("Iterates over the tags, as SCAN does over the keys.")
                        .complexity("O(1) for every call, plus the keys that have expired or that the user may not read.")
                        .syntax("cursor:integer [MATCH pattern:pattern] [COUNT count:integer]")
                        .flags(READONLY, OWN_DATABASE).tips("nondeterministic_output").runs(this::scan),
                Command.named("tagcount").summary("Returns the number of keys with a tag.").syntax("tag")
                        .flags(READONLY, FAST, OWN_DATABASE)
                        .tips(SUMMED).runs(this::count),
                Command.named("taginfo")
                        .summary("Returns how many keys have the tag, how many of them have a TTL, and their size.")
                        .complexity("O(N) with N being the number of keys with the tag.")
                        .syntax("tag").flags(READONLY, OWN_DATABASE)
                        .tips("request_policy:all_shards", "response_policy:special")
                        .runs(this::info));
    }

    /// @param name the command's original name, which `rename-command` may have changed in the request
    private CommandHandler everywhere(String name) {
        return (session, request) -> {
            Request original = Tagging.request(name, request.word(1), request.words().subList(2, request.size()));
            AllowedKeys writable = session.permissions().writableKeys(request);
            long changed = invalidation.apply(server.keyspace().of(session), original, writable);
            return confirmations.forward(session, original, writable.isEveryKey(), Reply.integer(changed));
        };
    }

    private Reply scan(Session session, Request request) {
        Database database = server.keyspace().of(session);
        TagIndex index = tagged.in(database.index());
        long cursor = ScanOptions.cursor(request.word(1));
        ScanOptions options = ScanOptions.parse(request, 2);
        AllowedKeys readable = session.permissions().readableKeys(request);
        List<Bytes> found = new ArrayList<>();
        ScanStep step = new ScanStep(options.count());
        long next = step.walk(cursor, bucket -> index.scanTags(bucket, keys -> {
            step.saw();
            if (options.matches(keys.tag()) && keys.anyMatch(key -> readable.contains(key) && !database.isDead(key))) {
                found.add(keys.tag());
            }
        }));
        return ScanStep.reply(next, bulks(found));
    }

    private Reply keys(Session session, Request request) {
        Database database = server.keyspace().of(session);
        TagIndex index = tagged.in(database.index());
        Bytes tag = request.word(1);
        if (request.size() == 2) {
            return bulks(readableKeys(session, request).stream().filter(key -> !database.isDead(key)).toList());
        }
        long cursor = ScanOptions.cursor(request.word(2));
        ScanOptions options = ScanOptions.parse(request, 3);
        AllowedKeys readable = session.permissions().readableKeys(request);
        List<Bytes> found = new ArrayList<>();
        ScanStep step = new ScanStep(options.count());
        long next = step.walk(cursor, bucket -> index.scan(tag, bucket, key -> {
            step.saw();
            if (options.matches(key) && readable.contains(key) && !database.isDead(key)) {
                found.add(key);
            }
        }));
        return ScanStep.reply(next, bulks(found));
    }

    /// Includes expired keys that are not yet deleted, as DBSIZE does.
    private Reply count(Session session, Request request) {
        return Reply.integer(session.permissions().mayReadEveryKey(request)
                ? tagged.in(session.database()).count(request.word(1)) : readableKeys(session, request).size());
    }

    private List<Bytes> readableKeys(Session session, Request request) {
        AllowedKeys readable = session.permissions().readableKeys(request);
        return tagged.in(session.database()).keys(request.word(1)).stream().filter(readable::contains).toList();
    }

    private Reply info(Session session, Request request) {
        Database database = server.keyspace().of(session);
        long keys = 0;
        long expiring = 0;
        long bytes = 0;
        for (Bytes key : readableKeys(session, request)) {
            if (!database.isDead(key)) {
                keys++;
                expiring += database.deadline(key).isPresent() ? 1 : 0;
                bytes += key.length() + database.contents().value(key).map(Value::weight).orElse(0L);
            }
        }
        return new Reply.Map(List.of(Reply.entry("keys", Reply.integer(keys)),
                Reply.entry("expires", Reply.integer(expiring)), Reply.entry("memory", Reply.integer(bytes))));
    }

    private static Reply bulks(List<Bytes> keys) {
        return new Reply.Array(keys.stream().<Reply>map(Reply::bulk).toList());
    }
}
