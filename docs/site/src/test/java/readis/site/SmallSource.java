package readis.site;

import java.io.IOException;
import java.nio.file.Path;

/// Adds two modules to a [SmallBook]: `store`, with a guided path, a law and a command, and `server`, which uses it.
final class SmallSource {

    static final String STORE = "store/src/main/java/store/Store.java";
    static final String GATE = "store/src/main/java/store/Gate.java";
    static final String PROPERTIES = "store/src/test/java/store/StoreProperties.java";
    static final String FIXTURE = "store/src/test/java/store/Fixture.java";
    static final String SERVER = "server/src/main/java/server/Server.java";
    static final String COMMANDS = "server/src/main/java/server/Commands.java";

    private SmallSource() {
    }

    static SmallBook in(Path root) throws IOException {
        SmallBook book = SmallBook.in(root);
        book.add("pom.xml", "<module>store</module><module>server</module><module>docs</module>");
        addStore(book);
        addServer(book);
        addPages(book);
        addIndexes(book);
        return book;
    }

    private static void addStore(SmallBook book) throws IOException {
        book.add(STORE, """
                package store;

                /// Holds a <b>size</b>, behind a [Gate]. See [#put(String)].
                public final class Store {
                    public record Entry(String key) { }

                    private int size;

                    public Store() { }

                    public Store(int size) {
                        this.size = size;
                    }

                    /// Keeps STO-1, and knows nothing of SHA-1.
                    public void put(String key) {
                        put(key.length());
                    }

                    public void put(int count) {
                        size += count;
                    }

                    public int size() {
                        return size;
                    }
                }
                """);
        book.add(GATE, """
                package store;

                public interface Gate {
                    record Entry(int key) { }

                    boolean allows(String key);
                }
                """);
        book.add(PROPERTIES, """
                package store;

                class StoreProperties {
                    @net.jqwik.api.Property
                    void aPutCounts() {
                        net.jqwik.api.Arbitraries.just(Fixture.store()).sampleStream().forEach(store -> store.size());
                    }
                }
                """);
        book.add(FIXTURE, "package store;\nclass Fixture {\n    static Store store() { return new Store(); }\n}\n");
        book.add("store/src/test/java/store/UnlinkedTest.java", "package store;\nclass UnlinkedTest { }\n");
    }

    private static void addServer(SmallBook book) throws IOException {
        book.add(SERVER, """
                package server;

                import java.util.List;
                import store.Gate;
                import store.Store;

                final class Server implements Gate {
                    final Store store = new Store(7);
                    final Gate open = _ -> true;
                    final Gate shortKeys = this::isShort;

                    @Override
                    public boolean allows(String key) {
                        List.of(key).forEach(store::put);
                        List.of(1).forEach(store::put);
                        int size = new Store.Entry(key).key().length();
                        return new Gate.Entry(size).key() > 0;
                    }

                    boolean isShort(String key) {
                        return key.isEmpty();
                    }
                }
                """);
        book.add(COMMANDS, """
                package server;

                import readis.protocol.*;
                import readis.protocol.command.*;

                final class Commands {
                    final Command get = Command.named("get").summary("Returns a value.").runs(this::get);
                    final Command configGet = Command.named("get").summary("Returns " + "a setting.")
                            .runs((_, request) -> Reply.bulk(request.word(2)));

                    Reply get(Session session, Request request) {
                        return Reply.OK;
                    }
                }
                """);
    }

    private static void addPages(SmallBook book) throws IOException {
        book.add("store/README.md", """
                # 02 · Store
                ## The core idea

                Follow one put. The path gives away part of exercise [02a](../exercises/02a-size/README.md).

                ### 1. A put counts

                STO-1, and [logs](../docs/logs.md).

                Read [`Store`](src/main/java/store/Store.java): `put`, `size`.

                ### 2. A gate decides

                Otherwise any put would count.

                Read [`Gate`](src/main/java/store/Gate.java): `allows`.

                ### Terms in the source

                | step | name | meaning |
                |---|---|---|
                | 1 | `size` | the sum |
                | | `Server` | not on the path |

                ## Break it

                Count twice.
                """);
        book.add("docs/puts.md", """
                # Puts
                ## Counting
                [`Store.size`](../%s) is the sum.

                ```java Store.put
                public void put(int count) {
                    size += count;
                }
                ```
                """.formatted(STORE));
        book.add("exercises/02a-size/exercise.properties", "kind = rebuild\ntask.1.blank = a.B#c, \\\n  store.Store#size\n");
        book.add("exercises/02a-size/README.md", "# Size\n");
        book.add("exercises/02b-gate/exercise.properties", "kind = repair\nstub = store.Gate\n");
    }

    private static void addIndexes(SmallBook book) throws IOException {
        book.add("docs/reference/laws.md", """
                # Laws

                | law | statement | checked by |
                |---|---|---|
                | **STO-1** | A put counts. | [StoreProperties.aPutCounts](../../%s) |
                """.formatted(PROPERTIES));
        book.add("docs/reference/redis-source-map.md", """
                # Map

                | file | in Redis | in Readis | note |
                |---|---|---|---|
                | `db.c` | `dbSize` | [`Store.size`](../../%1$s) | |
                | `acl.c` | `check`, `entry` | [`Gate.allows`](../../%2$s), [`Gate.Entry`](../../%2$s) | |
                """.formatted(STORE, GATE));
        book.add("docs/manual/commands.md", """
                # Commands
                ### CONFIG GET
                `CONFIG GET name`

                Returns a setting. Since 2.0.0.
                ### GET
                `GET key`

                Returns a value. Since 1.0.0.
                """);
    }

    static String page(String file) {
        return "source/" + file + ".html";
    }
}
