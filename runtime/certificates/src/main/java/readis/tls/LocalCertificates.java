package readis.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// All that mutual TLS on this machine needs: a new [CertificateAuthority] and one identity for servers and clients, also as
/// PEM files.
public record LocalCertificates(CertificateAuthority authority, Identity identity, Path caFile, Path certificateFile,
        Path keyFile) {

    /// Writes `ca.crt`, `redis.crt` and `redis.key` into `folder`.
    public static LocalCertificates generate(Path folder) throws IOException {
        Path base = Files.createDirectories(folder).toAbsolutePath();
        CertificateAuthority authority = CertificateAuthority.create("Readis test CA");
        LocalCertificates files = new LocalCertificates(authority, authority.issue("localhost"), base.resolve("ca.crt"),
                base.resolve("redis.crt"), base.resolve("redis.key"));
        authority.identity().writeChain(files.caFile);
        files.identity.write(files.certificateFile, files.keyFile);
        return files;
    }

    /// A new context that trusts the CA and presents the identity.
    public SSLContext context() {
        return authority.trust().context(Optional.of(identity));
    }

    /// The arguments that give the files to a server.
    public List<String> serverArguments() {
        return List.of("--tls-cert-file", certificateFile.toString(), "--tls-key-file", keyFile.toString(),
                "--tls-ca-cert-file", caFile.toString());
    }

    /// The arguments that make the REPL, redis-cli or redis-benchmark use the files.
    public List<String> clientArguments() {
        return List.of("--tls", "--cert", certificateFile.toString(), "--key", keyFile.toString(),
                "--cacert", caFile.toString());
    }
}
