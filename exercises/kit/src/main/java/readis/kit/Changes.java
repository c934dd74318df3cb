package readis.kit;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares a submitted file with what the course has handed out.
///
/// @param listings the book's versions of the starter's classes
record Changes(Exercise exercise, Collection<StudentFile> starters, List<StudentFile> listings) {

    /// Whether this is a changed version of a class that the student may replace, even in a wrong package.
    boolean differsFromStarter(StudentFile file) {
        return starters.stream().map(starter -> Versions.of(starter, List.of(file), exercise))
                .anyMatch(versions -> !versions.changed().isEmpty() && !exercise.given().contains(versions.type()));
    }

    boolean differsFromBook(StudentFile file) {
        return differsFromStarter(file) && listings.stream().noneMatch(file::hasSameClasses);
    }

    /// The package must be right, because TinyRedis too has classes such as `Dict` and `Replica`.
    boolean isCertainlyWork(StudentFile file) {
        return declaresStarter(file) && differsFromBook(file) && !ProvidedFiles.containsForAnyExercise(file.text());
    }

    /// Such a file has no code of the student's, so it is work only if there is no other.
    boolean isMistypedStarter(StudentFile file) {
        return Stream.concat(starters.stream(), listings.stream()).anyMatch(file::isMistypedCopyOf);
    }

    boolean declaresStarter(StudentFile file) {
        return file.types().stream().anyMatch(exercise.stub()::contains);
    }

    /// A quick test that saves parsing most files.
    boolean mentionsStarter(String text) {
        return exercise.stub().stream().map(StudentFile::simpleName).anyMatch(text::contains);
    }

    /// Leaves out the `files` that can only be namesakes of the solution's classes.
    ///
    /// @param chosen the files that are known to belong to the solution
    List<StudentFile> related(List<StudentFile> files, List<StudentFile> chosen) {
        List<StudentFile> users = Stream.concat(chosen.stream(), files.stream()).toList();
        Set<String> visible = files.stream().flatMap(file -> file.types().stream()).map(StudentFile::packageOf).distinct()
                .filter(name -> isVisible(name, users)).collect(Collectors.toSet());
        return files.stream().filter(file -> differsFromStarter(file) ? isCertainlyWork(file)
                : file.types().stream().map(StudentFile::packageOf).anyMatch(visible::contains)).toList();
    }

    private boolean isVisible(String packageName, List<StudentFile> users) {
        return exercise.stub().stream().map(StudentFile::packageOf).anyMatch(packageName::equals)
                || users.stream().anyMatch(user -> user.refersToPackage(packageName));
    }
}
