package readis.server.check;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Names the chapters, and the classes of Readis, behind a failure.
final class Chapters {

    /// @param task the stage of the page's task
    /// @param words a regular expression for the commands, errors and events that the page explains
    record Chapter(String page, String task, String words) {
    }

    static final List<Chapter> ALL = List.of(
            new Chapter("redis-in-one-file.md", "yt00", "SETNX|APPEND|MGET"),
            new Chapter("01-protocol.md", "yt01", "sends the bytes"),
            new Chapter("02-storage.md", "yt02", "RANDOMKEY"),
            new Chapter("02-storage-scan.md", "yt21", "KEYS|SCAN"),
            new Chapter("02-storage-keyspace.md", "yt22", "RENAME"),
            new Chapter("03-expiration.md", "yt03", "P?EXPIRE|PERSIST|P?TTL|PX|PXAT"),
            new Chapter("04-transactions.md", "yt04", "MULTI|EXEC|WATCH|RESET|FLUSHDB"),
            new Chapter("05-pubsub.md", "yt05", "P?(UN)?SUBSCRIBE|PUBLISH"),
            new Chapter("07-persistence.md", "yt07", "BGREWRITEAOF|SAVE|kill -9|the files"),
            new Chapter("08-replication.md", "yt08", "NOREPLICAS|READONLY|PSYNC"),
            new Chapter("09-cluster.md", "yt09", "SETSLOT|ASKING|ASK|MOVED|TRYAGAIN|CROSSSLOT"));

    private Chapters() {
    }

    /// The page that sets the stage's task, or else the numbered chapters that the stage links to.
    static List<String> toRead(Stage stage) {
        return ALL.stream().filter(chapter -> chapter.task().equals(stage.id())).findFirst()
                .map(chapter -> List.of("docs/" + chapter.page() + "#your-turn")).orElseGet(stage::chapters);
    }

    /// For a stage that covers them all: the chapters that explain something in these steps or their expected replies.
    static String of(List<Step> steps) {
        List<Stage> stages = Catalog.stages();
        String transcript = steps.toString();
        StringBuilder lines = new StringBuilder();
        for (Chapter chapter : ALL) {
            List<String> found = Pattern.compile("\\b(" + chapter.words() + ")\\b").matcher(transcript).results()
                    .map(MatchResult::group).distinct().toList();
            if (!found.isEmpty()) {
                lines.append("  docs/%s: %s\n".formatted(chapter.page(), String.join(", ", found)));
                stages.stream().filter(stage -> stage.id().equals(chapter.task())).flatMap(stage -> stage.code().stream())
                        .forEach(code -> lines.append("    Compare: " + code + "\n"));
            }
        }
        return lines.isEmpty() ? "" : "The chapters behind these steps:\n" + lines;
    }
}
