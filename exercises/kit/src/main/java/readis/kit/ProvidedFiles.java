package readis.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;

/// The starters and tests of all exercises. A student's copy has them, and they are not the student's work.
/// `.ci/provided-files` writes the list.
final class ProvidedFiles {

    private static final int ID_DIGITS = 16;
    private static final Set<String> LIST = new String(Sources.bytes(ProvidedFiles.class.getResource("provided-files.txt")),
            UTF_8).lines().collect(Collectors.toSet());

    private ProvidedFiles() {
    }

    static boolean contains(Exercise exercise, String text) {
        return LIST.contains(exercise.id() + " " + gitObjectId(text.getBytes(UTF_8)).substring(0, ID_DIGITS));
    }

    /// Exercises share classes, and the starter of one may be most of the solution of another.
    static boolean containsForAnyExercise(String text) {
        String id = gitObjectId(text.getBytes(UTF_8)).substring(0, ID_DIGITS);
        return LIST.stream().anyMatch(line -> line.endsWith(id));
    }

    private static String gitObjectId(byte[] content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            digest.update(("blob " + content.length + "\0").getBytes(UTF_8));
            return HexFormat.of().formatHex(digest.digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
