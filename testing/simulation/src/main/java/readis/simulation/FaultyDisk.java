package readis.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import readis.persistence.CarelessDisk;
import readis.persistence.Disk;

/// A disk that can be full, and that reports each change to its [Node], which may then crash or stall.
final class FaultyDisk extends CarelessDisk {

    private final Node node;

    FaultyDisk(Disk files, Node node) {
        super(files);
        this.node = node;
    }

    @Override
    public Output create(Path file) throws IOException {
        return new FaultyFile(super.create(file), node);
    }

    @Override
    public Output append(Path file) throws IOException {
        return new FaultyFile(super.append(file), node);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        node.didIo();
    }

    @Override
    public void delete(Path file) throws IOException {
        super.delete(file);
        node.didIo();
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(directory);
        node.didSync();
    }

    private record FaultyFile(Output file, Node node) implements Output {

        /// A full disk takes half of the bytes before it fails.
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            int count = node.isDiskFull() ? bytes.remaining() / 2 : bytes.remaining();
            file.write(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            node.didIo();
            if (bytes.hasRemaining()) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void sync() throws IOException {
            file.sync();
            node.didSync();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
            node.didIo();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
