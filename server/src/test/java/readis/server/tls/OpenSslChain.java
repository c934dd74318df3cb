package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.build.Processes;
import readis.build.RedisPrograms;

/// Certificates that the `openssl` program makes from a description such as `ca > ca -sha1 > leaf rsa:1024`, root first.
///
/// | word | the certificate |
/// |---|---|
/// | `ca`, `leaf`, `plain` | has `CA:TRUE`, `CA:FALSE`, or neither |
/// | `/CN=name`, `name=value`, `-option` | has this subject, extension, or option of `openssl req` |
/// | `rsa:2048`, `ed25519`, `P-384`, `brainpoolP256r1`, `explicit` | has this key; the last spells out its curve |
/// | `expired`, `future` | is not valid now |
/// | `listed`, `absent` | is in the CA file, or nowhere; otherwise the root is listed and the peer sends the others |
/// | `trust:purpose`, `reject:purpose`, `old-label`, `commented` | is written in this way |
/// | `forged` | is signed by another key with its issuer's name |
/// | `@SECLEVEL=0` | is verified at this level |
record OpenSslChain(Path folder) {

    private static final String SECTIONS = "\n[shop]\nO=Shop\n[bank]\n0.DC=test\n1.DC=bank\n";

    static OpenSslChain create(Path folder, String description) throws IOException {
        OpenSslChain chain = new OpenSslChain(folder);
        Files.createFile(chain.caFile());
        StringBuilder sent = new StringBuilder();
        String[] levels = description.split(" > ", -1);
        for (int level = 0; level < levels.length; level++) {
            List<String> words = List.of(levels[level].split(" +", -1));
            String text = chain.issue(level, words);
            if ((level == 0 || words.contains("listed")) && !words.contains("absent")) {
                Files.writeString(chain.caFile(), chain.asListed(level, text, words), StandardOpenOption.APPEND);
            }
            if (level == levels.length - 1 || (level > 0 && !words.contains("listed") && !words.contains("absent"))) {
                sent.insert(0, text);
            }
        }
        Files.writeString(chain.identityFile(), sent + Files.readString(folder.resolve((levels.length - 1) + ".key")));
        return chain;
    }

    Path caFile() {
        return folder.resolve("ca.pem");
    }

    /// The last certificate, its intermediates and its key.
    Path identityFile() {
        return folder.resolve("identity.pem");
    }

    private String issue(int level, List<String> words) throws IOException {
        if (words.contains("forged")) {
            issue(level - 1, List.of("ca", "subjectKeyIdentifier=none"));
        }
        Files.writeString(folder.resolve("request.cnf"), "[wanted]\n" + extensions(words) + SECTIONS);
        List<String> arguments = new ArrayList<>(List.of("-subj", find(words, "/.*").orElse("/CN=level" + level)));
        arguments.add(words.contains("expired") ? "-not_before 20000101000000Z -not_after 20010101000000Z"
                : words.contains("future") ? "-not_before 22000101000000Z -not_after 22010101000000Z" : "-days 36500");
        words.stream().filter(word -> word.startsWith("-")).forEach(word -> arguments.addAll(List.of(word.split("=", -1))));
        run("req -x509 -nodes -config request.cnf -keyout %s.key -out %<s.crt -newkey %s%s%s %s".formatted(level,
                find(words, "rsa.*|ed\\d+").orElse("ec -pkeyopt group:" + find(words, "P-\\d+|brainpool.*").orElse("P-256")
                        + (words.contains("explicit") ? " -pkeyopt ec_param_enc:explicit" : "")),
                level == 0 ? "" : " -CA %s.crt -CAkey %<s.key".formatted(level - 1),
                words.contains("-x509v1") ? "" : " -extensions wanted", String.join(" ", arguments)));
        return Files.readString(folder.resolve(level + ".crt"));
    }

    private static String extensions(List<String> words) {
        Optional<String> kind = find(words, "ca|leaf").map(word -> "basicConstraints=CA:" + word.equals("ca"));
        return Stream.concat(kind.stream(), words.stream().filter(word -> word.matches("\\w[^=]*=.*")))
                .collect(Collectors.joining("\n"));
    }

    private String asListed(int level, String text, List<String> words) throws IOException {
        Optional<String> setting = find(words, "(trust|reject):.*");
        if (setting.isPresent()) {
            return run("x509 -in %s.crt -add%s".formatted(level, setting.get().replace(':', ' ')));
        }
        return words.contains("old-label") ? text.replace(" CERTIFICATE", " X509 CERTIFICATE")
                : words.contains("commented") ? text.replaceAll("(?m)^", "# ") : text;
    }

    private static Optional<String> find(List<String> words, String pattern) {
        return words.stream().filter(word -> word.matches(pattern)).findFirst();
    }

    /// The OpenSSL that is installed with Redis, which is new enough for these options.
    static String program() {
        Path program = Path.of(RedisPrograms.path("redis-server")).resolveSibling("openssl");
        assumeTrue(Files.isExecutable(program), "needs the openssl program beside redis-server");
        return program.toString();
    }

    private String run(String arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of(program()), Stream.of(arguments.split(" "))).toList();
        Processes.Exit exit = Processes.run(new ProcessBuilder(command).directory(folder.toFile())
                .redirectErrorStream(true));
        assertThat(exit.status()).as("openssl %s: %s", arguments, exit.output()).isZero();
        return exit.output();
    }
}
