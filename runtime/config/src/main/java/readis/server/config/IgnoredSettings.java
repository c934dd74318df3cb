package readis.server.config;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.command.Directive;
import readis.server.process.Log;
import readis.server.process.ParentProcess;

/// Redis settings that are accepted but have no effect, so that an existing `redis.conf` works unchanged.
///
/// A setting belongs here only if clients cannot observe the difference. Each carries its reason, which
/// `docs/manual/settings.md` shows. Values are validated as in Redis.
final class IgnoredSettings {

    private static final String COLLECTOR = "the garbage collector frees memory in the background";
    private static final String NO_DEFRAGMENTATION = "it only applies to `activedefrag`, which Java does not need";
    private static final String PROCESSORS = "the operating system assigns threads to CPUs";
    private static final String NO_SYSLOG = "it only applies to `syslog-enabled`, which cannot be switched on";
    private static final Log LOG = Log.of(IgnoredSettings.class);
    private static final int MAX_ADJUSTMENT = 2000;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{|\\{([^}]*)}?");

    private static final Pattern LOCALE =
            Pattern.compile("|POSIX|(C|[A-Za-z]{2,3}(_[A-Za-z]{2})?)([.][\\w-]+)?(@\\w+)?");

    private IgnoredSettings() {
    }

    static List<Directive<?>> directives() {
        return Stream.of(memory(), defragmentation(), processors(), process()).flatMap(List::stream).toList();
    }

    private static List<Directive<?>> memory() {
        return List.of(
                Directive.integer("list-compress-depth", 0, 0, Integer.MAX_VALUE)
                        .withoutEffect("lists are never compressed"),
                text("locale-collate", "", "strings are compared byte by byte").onChange(IgnoredSettings::checkLocale),
                switched("activerehashing", true, "tables are always rehashed incrementally"),
                switched("jemalloc-bg-thread", true, COLLECTOR),
                switched("lazyfree-lazy-eviction", false, COLLECTOR),
                switched("lazyfree-lazy-expire", false, COLLECTOR),
                switched("lazyfree-lazy-server-del", false, COLLECTOR),
                switched("lazyfree-lazy-user-del", false, COLLECTOR),
                switched("lazyfree-lazy-user-flush", false, COLLECTOR),
                switched("disable-thp", true, "no process is ever forked, so no page is ever copied").immutable());
    }

    private static List<Directive<?>> defragmentation() {
        return List.of(
                switched("activedefrag", false, "the garbage collector compacts the heap"),
                number("active-defrag-cycle-min", 1, 1, 99),
                number("active-defrag-cycle-max", 25, 1, 99),
                number("active-defrag-threshold-lower", 10, 0, 1000),
                number("active-defrag-threshold-upper", 100, 0, 1000),
                number("active-defrag-max-scan-fields", 1000, 1, Long.MAX_VALUE),
                Directive.memory("active-defrag-ignore-bytes", 100L << 20, 1, Long.MAX_VALUE)
                        .withoutEffect(NO_DEFRAGMENTATION));
    }

    private static void explainBackground(boolean wanted) {
        if (wanted && !ParentProcess.leaves()) {
            LOG.warning("daemonize yes has no effect in a file, so the server stays in the foreground. To run it in the "
                    + "background, start it as a service, or with --daemonize yes on the command line.");
        }
    }

    private static List<Directive<?>> processors() {
        return List.of(
                Directive.integer("io-threads", 1, 1, 128).immutable()
                        .withoutEffect("one thread does all network I/O"),
                switched("io-threads-do-reads", false, "there is only one thread").immutable(),
                processors("server_cpulist"), processors("bio_cpulist"), processors("aof_rewrite_cpulist"),
                processors("bgsave_cpulist"),
                switched("dynamic-hz", true, "`hz` is never adjusted to the number of clients"));
    }

    private static List<Directive<?>> process() {
        return List.of(
                switched("daemonize", false, "only `--daemonize yes` on the command line starts a daemon")
                        .immutable().onChange(IgnoredSettings::explainBackground),
                switched("always-show-logo", false, "there is no logo").immutable(),
                switched("crash-log-enabled", true, "the JVM writes a report of its own"),
                switched("crash-memcheck-enabled", true, "the JVM does not test the memory"),
                text("ignore-warnings", "", "the warnings that it suppresses do not exist in Readis"),
                switched("use-exit-on-panic", false, "the server always exits without a core dump").hidden(),
                switched("set-proc-title", true, "a JVM cannot rename its process").immutable(),
                Directive.form("proc-title-template", "{title} {listen-addr} {server-mode}", IgnoredSettings::template,
                        template -> template).quoted().withoutEffect("a JVM cannot rename its process"),
                Directive.words("oom-score-adj-values", "0 200 800", (text, _) -> adjustments(text), values -> values)
                        .withoutEffect("it only applies to `oom-score-adj`, which cannot be switched on"),
                text("syslog-ident", "redis", NO_SYSLOG).immutable(),
                Directive.choice("syslog-facility", "local0", List.of("user", "local0", "local1", "local2", "local3",
                        "local4", "local5", "local6", "local7")).immutable().withoutEffect(NO_SYSLOG));
    }

    private static Directive<?> processors(String name) {
        return text(name, "", PROCESSORS).immutable().absentWhenEmpty().formerly(name.replace('_', '-'));
    }

    private static Directive<?> number(String name, long value, long min, long max) {
        return Directive.integer(name, value, min, max).withoutEffect(NO_DEFRAGMENTATION);
    }

    private static Directive<Boolean> switched(String name, boolean value, String why) {
        return Directive.yesOrNo(name, value).withoutEffect(why);
    }

    private static Directive<String> text(String name, String value, String why) {
        return Directive.text(name, value).withoutEffect(why);
    }

    /// Checks the syntax of a locale name such as `de_DE.UTF-8`, not whether it is installed.
    private static void checkLocale(String text) {
        if (!LOCALE.matcher(text).matches()) {
            throw new IllegalArgumentException("Invalid locale name");
        }
    }

    private static String template(String text) {
        List<String> known = List.of(
                "title", "listen-addr", "server-mode", "port", "tls-port", "unixsocket", "config-file");
        boolean valid = PLACEHOLDER.matcher(text).results()
                .allMatch(found -> found.group().equals("{{")
                        || found.group().endsWith("}") && known.contains(found.group(1).toLowerCase(Locale.ROOT)));
        if (text.isEmpty() || !valid) {
            throw new IllegalArgumentException("template format is invalid or contains unknown variables");
        }
        return text;
    }

    private static String adjustments(String text) {
        String[] words = text.split(" ", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException("wrong number of arguments");
        }
        boolean fit = IntStream.range(0, words.length).allMatch(i -> Integers.parse(Bytes.of(words[i])).stream()
                .anyMatch(number -> Math.abs(number) <= MAX_ADJUSTMENT));
        if (!fit) {
            throw new IllegalArgumentException(
                    "Invalid oom-score-adj-values, elements must be between -2000 and 2000.");
        }
        return text;
    }
}
