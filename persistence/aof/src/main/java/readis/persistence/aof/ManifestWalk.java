package readis.persistence.aof;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;

/// A walk through a manifest for people: what each line says.
public final class ManifestWalk {

    private final InputStream file;
    private final LogWalk.Reader reader;

    public ManifestWalk(InputStream file, LogWalk.Reader reader) {
        this.file = file;
        this.reader = reader;
    }

    /// The name of the file that is written at present, if `manifest` is one. No other may be torn.
    public static Optional<String> lastFile(Bytes manifest) {
        try {
            List<LogFile> increments = Manifest.parse(manifest).increments();
            return increments.isEmpty() ? Optional.empty() : Optional.of(increments.getLast().name());
        } catch (ManifestException senseless) {
            return Optional.empty();
        }
    }

    /// Shows all lines. True when they are a manifest; otherwise the last part says why not.
    public boolean walk() throws IOException {
        Bytes text = Bytes.owning(file.readAllBytes());
        ManifestParser parser = new ManifestParser();
        try {
            parser.parse(text, (start, end, line) -> reader.part(start, end, 0, line));
            return true;
        } catch (ManifestException senseless) {
            String reason = senseless.getMessage().strip().replaceAll("\\s*\n\\s*", "; ");
            reader.part(0, text.length(), 0, "invalid manifest: " + reason);
            return false;
        }
    }
}
