package readis.server.check;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Names the chapters behind a failure in a stage that covers them all.
final class Chapters {

    /// @param words a regular expression for the commands, errors and events that the page explains
    record Chapter(String page, String words) {
    }

    static final List<Chapter> ALL = List.of(
            new Chapter("redis-in-one-file.md", "SETNX|APPEND|MGET"),
            new Chapter("01-protocol.md", "sends the bytes"),
            new Chapter("02-storage.md", "RANDOMKEY"),
            new Chapter("02-storage-scan.md", "KEYS|SCAN"),
            new Chapter("02-storage-keyspace.md", "RENAME"),
            new Chapter("03-expiration.md", "P?EXPIRE|PERSIST|P?TTL|PX|PXAT"),
            new Chapter("04-transactions.md", "MULTI|EXEC|WATCH|RESET|FLUSHDB"),
            new Chapter("05-pubsub.md", "P?(UN)?SUBSCRIBE|PUBLISH"),
            new Chapter("07-persistence.md", "BGREWRITEAOF|SAVE|kill -9|the files"),
            new Chapter("08-replication.md", "NOREPLICAS|READONLY|PSYNC"),
            new Chapter("09-cluster.md", "SETSLOT|ASKING|ASK|MOVED|TRYAGAIN|CROSSSLOT"));

    private Chapters() {
    }

    /// One line for each chapter that explains something in these steps or their expected replies.
    static String of(List<Step> steps) {
        String transcript = steps.toString();
        StringBuilder lines = new StringBuilder();
        for (Chapter chapter : ALL) {
            List<String> found = Pattern.compile("\\b(" + chapter.words() + ")\\b").matcher(transcript).results()
                    .map(MatchResult::group).distinct().toList();
            if (!found.isEmpty()) {
                lines.append("  docs/%s: %s\n".formatted(chapter.page(), String.join(", ", found)));
            }
        }
        return lines.isEmpty() ? "" : "The chapters behind these steps:\n" + lines;
    }
}
