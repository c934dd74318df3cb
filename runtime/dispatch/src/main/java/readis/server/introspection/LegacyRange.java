package readis.server.introspection;

import java.util.List;
import readis.protocol.command.KeySpec;

/// A command's key positions as first, last and step. COMMAND still reports this format, which predates key specifications.
///
/// It can express only consecutive plain ranges; other specifications are omitted (Redis:
/// `populateCommandLegacyRangeSpec`).
///
/// @param first the index of the first key, or 0 if none can be expressed
/// @param last the index of the last key; negative values count from the end of the request
/// @param step from one key to the next
record LegacyRange(int first, int last, int step) {

    private static final LegacyRange NONE = new LegacyRange(0, 0, 0);

    static LegacyRange of(List<KeySpec> specifications) {
        LegacyRange range = NONE;
        for (KeySpec specification : specifications) {
            if (specification.begin() instanceof KeySpec.Begin.Index(int position)
                    && specification.find() instanceof KeySpec.Find.Range find
                    && (specifications.size() == 1 || find.step() == 1 && range.isFollowedBy(position))) {
                range = range.and(position, find);
            }
        }
        return range;
    }

    private boolean isFollowedBy(int position) {
        return equals(NONE) || last == position - 1;
    }

    private LegacyRange and(int position, KeySpec.Find.Range find) {
        int end = find.last() < 0 ? find.last() : position + find.last();
        return new LegacyRange(equals(NONE) ? position : first,
                Integer.compareUnsigned(last, end) > 0 ? last : end, find.step());
    }
}
