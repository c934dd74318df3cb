package readis.site.source;

import java.util.Collections;
import java.util.List;

/// A row of the source map. If it has several names on both sides, it does not say which function is which member.
///
/// @param inRedis such as `dictFind, dictAdd (dict.c)`
/// @param functions how many of Redis's functions that names
/// @param inReadis such as `Dict.find, Dict.put`
/// @param members the member that each of those names means; none if its file is not indexed
record Counterpart(String inRedis, int functions, String inReadis, List<List<Member>> members) {

    /// Whether each of Redis's functions is known to correspond to one of these members.
    boolean isCoveredBy(List<Member> shown) {
        return functions <= 1 || members.stream().noneMatch(overloads -> Collections.disjoint(overloads, shown));
    }

    /// For a note above one member, which may be only a part of what the row maps.
    String inFull() {
        return members.size() > 1 ? inRedis + ", for " + inReadis + " together" : inRedis;
    }
}
