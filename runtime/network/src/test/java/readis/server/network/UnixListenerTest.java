package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;

class UnixListenerTest {

    @TempDir
    private Path directory;

    /// The system gave it the permissions of any new file, so that must have been where no other user can come.
    @Test
    @NotOnWindows("files have no POSIX permissions")
    void aSocketWithPermissionsIsOpenedInAFolderOfItsOwn() throws IOException {
        Path path = Files.createFile(directory.resolve("readis.sock"));
        try (UnixListener listener = UnixListener.open(path, 0600, 1);
                SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Path opened = ((UnixDomainSocketAddress) listener.channel().getLocalAddress()).getPath();
            assertThat(opened.getParent()).isNotEqualTo(directory).doesNotExist();
            assertThat(Files.getPosixFilePermissions(path)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(client.connect(UnixDomainSocketAddress.of(path))).isTrue();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void nothingIsLeftWhereNoSocketCanBe() {
        Path tooLong = directory.resolve("x".repeat(300));
        assertThatThrownBy(() -> UnixListener.open(tooLong, 0600, 1)).isInstanceOf(IOException.class);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFileWithDataIsNotReplaced() throws IOException {
        Path path = Files.writeString(directory.resolve("dump.rdb"), "data");
        assertThatThrownBy(() -> UnixListener.open(path, 0, 1)).hasMessageContaining("is not a socket");
        assertThat(path).hasContent("data");
    }

    @Test
    @NotOnWindows("a socket's file is a reparse point")
    void aStaleFileIsReplacedButAFolderIsNot() throws IOException {
        Path path = Files.createFile(directory.resolve("s"));
        UnixListener.open(path, 0, 1).close();
        assertThat(path).doesNotExist();

        Files.createDirectory(path);
        assertThatThrownBy(() -> UnixListener.open(path, 0, 1)).hasMessageContaining("is not a socket");
    }
}
