package readis.server.config;

import java.util.List;
import java.util.stream.Stream;
import readis.protocol.command.Directive;

/// The `tls-*` settings.
///
/// @param replication whether links to a master, and a sentinel's links, use TLS
/// @param cluster whether the cluster bus and MIGRATE use TLS
/// @param client the identity for outgoing connections; `server` is used if it is not set
public record TlsSettings(Directive<Long> port, Directive<Boolean> replication, Directive<Boolean> cluster,
        Directive<String> authClients, IdentityFiles server, IdentityFiles client, Directive<String> caFile,
        Directive<String> caDirectory, Directive<String> dhParameters, Directive<String> protocols,
        Directive<String> ciphers, Directive<String> ciphersuites, Directive<Boolean> preferServerCiphers,
        Directive<Boolean> sessionCaching, Directive<Long> sessionCacheSize, Directive<Long> sessionCacheTimeout) {

    /// A certificate, its private key, and the key's password.
    public record IdentityFiles(Directive<String> certificate, Directive<String> key, Directive<String> password) {

        private static IdentityFiles named(String prefix) {
            return new IdentityFiles(file(prefix + "cert-file"), file(prefix + "key-file"), text(prefix + "key-file-pass"));
        }

        public boolean areSet() {
            return !certificate.value().isEmpty() && !key.value().isEmpty();
        }
    }

    public static TlsSettings defaults() {
        return new TlsSettings(
                Directive.integer("tls-port", 0, 0, 65535),
                Directive.yesOrNo("tls-replication", false),
                Directive.yesOrNo("tls-cluster", false),
                Directive.choice("tls-auth-clients", "yes", List.of("no", "yes", "optional")),
                IdentityFiles.named("tls-"),
                IdentityFiles.named("tls-client-"),
                file("tls-ca-cert-file"),
                file("tls-ca-cert-dir"),
                file("tls-dh-params-file").withoutEffect("the JDK chooses its own Diffie-Hellman groups"),
                text("tls-protocols"),
                text("tls-ciphers"),
                text("tls-ciphersuites"),
                Directive.yesOrNo("tls-prefer-server-ciphers", false),
                Directive.yesOrNo("tls-session-caching", true),
                Directive.integer("tls-session-cache-size", 20 * 1024, 0, Integer.MAX_VALUE),
                Directive.integer("tls-session-cache-timeout", 300, 0, Integer.MAX_VALUE));
    }

    private static Directive<String> text(String name) {
        return Directive.text(name, "").absentWhenEmpty();
    }

    /// A renewed certificate usually keeps its file name.
    private static Directive<String> file(String name) {
        return text(name).alwaysApplied();
    }

    /// Whether any link uses TLS. Otherwise no file is read.
    public boolean isEnabled() {
        return port.value() != 0 || replication.value() || cluster.value();
    }

    /// The settings whose change reloads the certificates.
    public List<Directive<?>> reloading() {
        return List.of(replication, cluster, server.certificate, server.key, server.password, client.certificate,
                client.key, client.password, caFile, caDirectory, dhParameters, protocols, ciphers, ciphersuites,
                preferServerCiphers, sessionCaching, sessionCacheSize, sessionCacheTimeout);
    }

    public List<Directive<?>> directives() {
        return Stream.concat(Stream.of(port, authClients), reloading().stream()).toList();
    }
}
