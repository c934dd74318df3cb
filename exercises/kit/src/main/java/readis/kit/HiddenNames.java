package readis.kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.report.NotGraded;

/// The classes that an overlay adds. No student can know their names, so a student's own class may have one by chance.
/// The two classes then take each other's place, and the points that this costs are not the student's fault.
final class HiddenNames {

    private final List<StudentFile> hiddenFiles = new ArrayList<>();
    private final ReservedClasses publicClasses;

    /// @param trusted the graded tests, without any file of the student's
    HiddenNames(Submission trusted) {
        Submission publicTests = Submission.testsOf(trusted.exercise(), trusted.work());
        publicClasses = new ReservedClasses(publicTests);
        for (Path file : trusted.files().values()) {
            if (!publicTests.files().containsValue(file)) {
                hiddenFiles.add(StudentFile.parse(file.getFileName().toString(), Sources.read(file)));
            }
        }
    }

    /// The doubt about a file of the student's that declares one of these classes, and is no copy of the overlay's file.
    Optional<NotGraded> clashWith(StudentFile file) {
        for (String type : file.types()) {
            if (isHidden(type, file)) {
                String reason = "%s declares %s, and so does a helper of the hidden tests".formatted(file.name(), type);
                return Optional.of(new NotGraded(NotGraded.Cause.HIDDEN_NAME, reason));
            }
        }
        return Optional.empty();
    }

    private boolean isHidden(String type, StudentFile own) {
        boolean isInOverlay = hiddenFiles.stream()
                .anyMatch(file -> file.types().contains(type) && !file.hasSameClasses(own));
        return isInOverlay && !publicClasses.isReserved(type) && !publicClasses.trusted().exercise().stub().contains(type);
    }
}
