package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;

class LocalCertificatesTest {

    private LocalCertificates files;

    @BeforeEach
    void generate(@TempDir Path folder) throws IOException {
        files = LocalCertificates.generate(folder.resolve("new"));
    }

    @Test
    void theFilesHoldAnIdentityForThisMachineAndItsCa() throws IOException, CertificateException {
        assertThat(Identity.read(files.certificateFile(), files.keyFile(), "")).isEqualTo(files.identity());
        assertThat(Trust.read(Optional.of(files.caFile()), Optional.empty())).isEqualTo(files.authority().trust());
        assertThat(files.identity().chain().getFirst().getSubjectAlternativeNames().stream()
                .map(name -> name.get(1).toString())).containsExactly("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(files.identity().chain().getFirst().getBasicConstraints()).as("the path length of a CA").isNegative();
    }

    @Test
    @NotOnWindows("files have no POSIX permissions")
    void onlyTheOwnerCanReadTheKey() throws IOException {
        assertThat(Files.getPosixFilePermissions(files.keyFile())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void eachOptionOfAClientNamesItsFile() {
        assertThat(files.clientArguments()).containsExactly("--tls", "--cert", files.certificateFile().toString(),
                "--key", files.keyFile().toString(), "--cacert", files.caFile().toString());
    }
}
