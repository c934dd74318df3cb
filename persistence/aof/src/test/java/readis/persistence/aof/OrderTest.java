package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.InOrder;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.Notices;
import readis.storage.HandClock;

/// In which order things are asked of the disk: a crash may come between any two.
class OrderTest {

    private final Disk disk = mock();
    private final Disk.Output output = mock();
    private final AofSettings settings = AofSettings.defaults();

    private static void takeAll(Disk.Output output) throws IOException {
        doAnswer(call -> {
            ByteBuffer bytes = call.getArgument(0);
            bytes.position(bytes.limit());
            return null;
        }).when(output).writeAll(any());
    }

    @Test
    void aManifestIsWrittenSyncedNamedAndItsNameSynced() throws IOException {
        Path draft = Path.of("/data/appendonlydir/draft");
        when(disk.draft(Path.of("/data/appendonlydir"))).thenReturn(draft);
        when(disk.create(draft)).thenReturn(output);
        takeAll(output);
        new LogDirectory(disk, () -> Path.of("/data"), settings).replace(Manifest.EMPTY.withIncrement("a"));
        InOrder order = inOrder(disk, output);
        order.verify(output).writeAll(any());
        order.verify(output).sync();
        order.verify(disk).rename(draft, Path.of("/data/appendonlydir/appendonly.aof.manifest"));
        order.verify(disk).syncDirectory(Path.of("/data/appendonlydir"));
        order.verify(output).close();
        order.verifyNoMoreInteractions();
    }

    @Test
    void alwaysWritesAndSyncsBeforeItReturns() throws IOException {
        takeAll(output);
        settings.syncing().set("always");
        LogWriter writer = writer();
        writer.buffer().write(new byte[] {'x'});
        writer.flush(false);
        InOrder order = inOrder(output);
        order.verify(output).writeAll(any());
        order.verify(output).sync();
    }

    @Test
    void aFileIsSyncedAndClosedWhenTheNextOneBegins() throws IOException {
        writer().writeTo(mock(), 0);
        InOrder order = inOrder(output);
        order.verify(output).sync();
        order.verify(output).close();
    }

    @ParameterizedTest
    @CsvSource({"always,false", "everysec,true", "no,false"})
    void aLastSyncThatFailsMattersToWhoeverCountedOnIt(String policy, boolean matters) throws IOException {
        settings.syncing().set(policy);
        LogWriter writer = writer();
        doThrow(new IOException("broken")).when(output).sync();
        writer.writeTo(mock(), 0);
        assertThat(writer.failure().isPresent()).isEqualTo(matters);
    }

    private LogWriter writer() {
        LogWriter writer = new LogWriter(settings, new HandClock(), Background.NONE, Notices.NONE, () -> false);
        writer.writeTo(output, 0);
        return writer;
    }
}
