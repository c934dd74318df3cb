package readis.report.run;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import readis.report.Student;
import readis.report.platform.ClassRow;
import readis.report.platform.Matching;

/// The submissions that may be a team's, although the roster shows only one member. Canvas names a team's upload after the
/// team and one member's number, so the students who count as missing may be its co-authors.
///
/// **Each of them keeps the exit status from 0,** until an export from the platform has the member or the submission again,
/// and the match leaves no such doubt. No `--settle` ends it.
///
/// @param submissions by the ID of the member
record PossibleTeams(Map<String, String> submissions) {

    static final PossibleTeams NONE = new PossibleTeams(Map.of());

    PossibleTeams after(ClassList list) {
        Map<String, String> all = new TreeMap<>(submissions);
        List<String> found = list.matching.map(Matching::possibleTeams).orElse(List.of());
        for (ClassRow row : list.rows) {
            if (row.work().isEmpty()) {
                continue;
            }
            Student work = row.work().get();
            if (list.folder.exportName(work).isPresent()) {
                all.remove(row.idInSheet());
                all.values().remove(work.name());
            }
            if (found.contains(work.name())) {
                all.put(row.idInSheet(), work.name());
            }
        }
        return new PossibleTeams(all);
    }

    List<String> names() {
        return submissions.values().stream().distinct().toList();
    }
}
