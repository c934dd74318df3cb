package readis.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import readis.persistence.CarelessDisk;
import readis.persistence.Disk;

/// A disk that can be full, and that reports each change to its [Node], which may then crash or stall.
final class FaultyDisk extends CarelessDisk {

    /// Where a full disk reports its error. A file system that allocates blocks late reports it only at the fsync.
    enum Failing { NOTHING, WRITES, FSYNCS }

    private static final String FULL = "No space left on device";

    private final Node node;

    /// The latest file opened under each name. An incremental AOF can begin as a draft and be renamed while it is open.
    private final Map<Path, FaultyFile> opened = new HashMap<>();

    FaultyDisk(Disk files, Node node) {
        super(files);
        this.node = node;
    }

    @Override
    public Output create(Path file) throws IOException {
        return open(file, super.create(file));
    }

    @Override
    public Output append(Path file) throws IOException {
        return open(file, super.append(file));
    }

    private Output open(Path name, Output file) {
        opened.put(name, new FaultyFile(file, name));
        return opened.get(name);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        if (opened.containsKey(from)) {
            opened.remove(from).name = to;
        }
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
        node.monitor.saved.synced();
        node.didSync();
    }

    private final class FaultyFile implements Output {

        private final Output file;
        private Path name;

        FaultyFile(Output file, Path name) {
            this.file = file;
            this.name = name;
        }

        private boolean isAof() {
            return name.toString().endsWith(".incr.aof");
        }

        /// A full disk takes half of the bytes before it fails.
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            int count = node.failing() == Failing.WRITES ? bytes.remaining() / 2 : bytes.remaining();
            file.write(bytes.slice(bytes.position(), count));
            if (isAof() && node.isUp()) {
                node.monitor.confirmations
                        .appendedToAof(this, StandardCharsets.ISO_8859_1.decode(bytes.slice(bytes.position(), count)));
            }
            bytes.position(bytes.position() + count);
            node.didIo();
            if (bytes.hasRemaining()) {
                throw new IOException(FULL);
            }
        }

        @Override
        public void sync() throws IOException {
            if (node.failing() == Failing.FSYNCS) {
                throw new IOException(FULL);
            }
            file.sync();
            if (isAof()) {
                node.monitor.confirmations.settled(this);
            } else {
                node.monitor.saved.synced();
            }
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
            node.monitor.confirmations.settled(this);
        }
    }
}
