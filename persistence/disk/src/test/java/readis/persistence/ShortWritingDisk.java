package readis.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// A write of several bytes leaves out the last one without failing, as `write(2)` may. The caller must write again.
public final class ShortWritingDisk extends CarelessDisk {

    public ShortWritingDisk(Disk disk) {
        super(disk);
    }

    @Override
    public Output create(Path file) throws IOException {
        return new ShortOutput(super.create(file));
    }

    @Override
    public Output append(Path file) throws IOException {
        return new ShortOutput(super.append(file));
    }

    private record ShortOutput(Output output) implements Output {
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            int limit = bytes.limit();
            try {
                output.write(bytes.limit(bytes.remaining() > 1 ? limit - 1 : limit));
            } finally {
                bytes.limit(limit);
            }
        }

        @Override
        public void sync() throws IOException {
            output.sync();
        }

        @Override
        public void truncate(long size) throws IOException {
            output.truncate(size);
        }

        @Override
        public void close() throws IOException {
            output.close();
        }
    }
}
