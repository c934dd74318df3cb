package readis.tagging;

import java.util.List;
import java.util.Set;

/// The tag index is a list of keys with their tags, and every listing is a filter on that list.
///
/// @param keys the keys that the user may use, including expired ones that are not deleted yet
record TagModel(List<Bearer> keys) {

    /// @param ttl SETTAG's option; a key with `PX 5` has expired by the time of the listing
    record Bearer(String name, Set<String> tags, String ttl) {
    }

    /// TAGCOUNT and TAGDEL count expired keys too, as DBSIZE does.
    long count(String tag) {
        return keys.stream().filter(key -> key.tags().contains(tag)).count();
    }

    List<Bearer> live(String tag) {
        return keys.stream().filter(key -> key.tags().contains(tag) && !key.ttl().equals("PX 5")).toList();
    }

    List<String> tagKeys(String tag, String suffix) {
        return live(tag).stream().map(Bearer::name).filter(name -> name.endsWith(suffix)).toList();
    }

    List<String> tagScan(String suffix) {
        return keys.stream().flatMap(key -> key.tags().stream()).distinct()
                .filter(tag -> tag.endsWith(suffix) && !live(tag).isEmpty()).toList();
    }

    String tagInfo(String tag, long bytesPerValue) {
        return "{keys=%s expires=%s memory=%s}".formatted(live(tag).size(),
                live(tag).stream().filter(key -> !key.ttl().equalsIgnoreCase("KEEPTTL")).count(),
                live(tag).stream().mapToLong(key -> key.name().length() + bytesPerValue).sum());
    }
}
