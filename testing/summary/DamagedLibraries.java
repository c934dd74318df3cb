import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipFile;

/// Fails the build of a program if one of its libraries is no complete jar. Maven copies a library without opening it, and
/// the launcher would keep that copy after Maven's repository has been repaired.
final class DamagedLibraries {

    private DamagedLibraries() {
    }

    static void refuse(MavenBuild build) {
        build.onGoal("mojoSucceeded", (module, goal) -> {
            if (List.of("copy-dependencies", "build-classpath").contains(goal)) {
                build.libraries(module).forEach(jar -> check(build, jar));
            }
        });
    }

    private static void check(MavenBuild build, File jar) {
        try {
            new ZipFile(jar).close();
        } catch (IOException damaged) {
            build.fail("Cannot read " + jar + ": " + damaged.getMessage()
                    + ". Delete it, and the next build fetches it again");
        }
    }
}
