package readis.kit;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.kit.CourseCopy.Folder;
import readis.report.FileNames;

/// Finds the work in a submission: **the first [Place] that has a changed class of the starter is graded.** If none has,
/// zips are opened, place by place, and the search is repeated. `--week`, `--submission` and `--class` all use this list.
final class Places {

    /// In order of rank.
    enum Place {
        /// The exercise's own `src`. In a submission without the course's folders, everything but TinyRedis.
        SRC,
        /// Files beside `src`, at the top of the course or outside it, and copies of the exercise's folder.
        NEARBY,
        /// The student's TinyRedis, for the exercises on it. It follows those because it also changes for other reasons.
        TINY,
        /// Any other folder that the student has added, such as `solution` or `tiny-09`.
        ADDED
    }

    private final Exercise exercise;
    private final Changes changes;
    private final UploadReader reader;
    private final CourseCopy copy;
    private final Map<Place, List<String>> names = new EnumMap<>(Place.class);
    private final Map<Place, List<StudentFile>> work = new EnumMap<>(Place.class);

    private Places(Exercise exercise, Changes changes, UploadReader reader) {
        this.exercise = exercise;
        this.changes = changes;
        this.reader = reader;
        List<String> visible = reader.names().stream().filter(name -> !CourseCopy.isHidden(name)).toList();
        copy = new CourseCopy(exercise, visible.stream().map(name -> "/" + name).toList());
        visible.forEach(name -> of(name).ifPresent(place -> names.computeIfAbsent(place, _ -> new ArrayList<>()).add(name)));
        names.keySet().forEach(place -> work.put(place, findWork(place)));
        if (hasOwnCode()) {
            work.replaceAll((_, files) -> files.stream().filter(file -> !changes.isMistypedStarter(file)).toList());
        }
    }

    static Places search(Exercise exercise, Changes changes, UploadReader reader) {
        Places places = new Places(exercise, changes, reader);
        while (!places.hasOwnCode() && places.openNextZips()) {
            places = new Places(exercise, changes, reader);
        }
        return places;
    }

    /// A class in another package may be a mere namesake, so it does not count.
    private boolean hasOwnCode() {
        return work().stream().anyMatch(file -> changes.declaresStarter(file) && !changes.isMistypedStarter(file));
    }

    private boolean openNextZips() {
        for (List<String> files : names.values()) {
            if (reader.openZips(files.stream().filter(FileNames::isZip).toList())) {
                return true;
            }
        }
        return false;
    }

    /// The place of a submitted file; none for the course's own sources and answers, and for other exercises.
    Optional<Place> of(String name) {
        String path = "/" + name;
        Optional<Folder> around = copy.innermost(path);
        if (around.isEmpty()) {
            return Optional.of(copy.isWhole() || copy.hasExercise() ? Place.NEARBY : Place.SRC);
        }
        Folder folder = around.get();
        if (folder.hasInSrc(path)) {
            return Optional.of(copy.isOriginal(folder) ? Place.SRC : Place.NEARBY);
        } else if (folder.isTinyRedis() && copy.isOriginal(folder) && exercise.isOnTinyRedis()) {
            return Optional.of(Place.TINY);
        } else if (copy.isInCopyOfModule(path, folder)) {
            return Optional.empty();
        } else if (folder.hasLoose(path)) {
            return Optional.of(Place.NEARBY);
        }
        return folder.isTinyRedis() || copy.isMisplaced(path) ? Optional.of(Place.ADDED) : Optional.empty();
    }

    /// The further a file is from `src`, the more it takes to count as work.
    private List<StudentFile> findWork(Place place) {
        return switch (place) {
            case SRC -> javaFiles(place).filter(changes::differsFromStarter).toList();
            case TINY -> javaFiles(place).filter(changes::differsFromBook).toList();
            case NEARBY, ADDED -> reader.parse(names.get(place), changes::mentionsStarter).stream()
                    .filter(changes::isCertainlyWork).toList();
        };
    }

    /// Empty if the exercise is not begun.
    Optional<Place> graded() {
        return work.keySet().stream().filter(place -> !work.get(place).isEmpty()).findFirst();
    }

    /// The changed classes of the starter in all places, in order of rank.
    List<StudentFile> work() {
        return work.values().stream().flatMap(List::stream).toList();
    }

    CourseCopy copy() {
        return copy;
    }

    /// The Java files of the graded place, or else of `src`. [Versions] rejects a tie among them.
    List<StudentFile> sources() {
        Place place = graded().orElse(Place.SRC);
        return switch (place) {
            case SRC -> completed(javaFiles(place).toList());
            case TINY -> javaFiles(place).toList();
            case NEARBY -> completed(changes.related(javaFiles(place).toList(), List.of()));
            case ADDED -> completed(changes.related(addedFoldersWithWork(), List.of()));
        };
    }

    private List<StudentFile> addedFoldersWithWork() {
        Set<String> folders = work.get(Place.ADDED).stream().map(file -> copy.addedFolder("/" + file.name()))
                .collect(Collectors.toSet());
        return reader.parse(names.get(Place.ADDED).stream().filter(name -> folders.contains(copy.addedFolder("/" + name)))
                .toList(), _ -> true);
    }

    /// A class of which the graded place has no version may come from `src`, or else from nearby. The unchanged starter
    /// in `src` is included so that the card can say that it was not graded.
    private List<StudentFile> completed(List<StudentFile> graded) {
        List<StudentFile> files = new ArrayList<>(graded);
        Predicate<StudentFile> isAbsent = file -> !files.contains(file)
                && files.stream().noneMatch(present -> present.hides(file));
        files.addAll(javaFiles(Place.SRC).filter(isAbsent.or(changes::declaresStarter)).toList());
        files.addAll(changes.related(javaFiles(Place.NEARBY).filter(isAbsent).toList(), files));
        return files.stream().distinct().toList();
    }

    Stream<StudentFile> javaFiles(Place place) {
        return reader.parse(names.getOrDefault(place, List.of()), _ -> true).stream();
    }
}
