package readis.observability;

import java.util.Map;
import java.util.SortedMap;

/// How long the calls of each command took since the last CONFIG RESETSTAT.
public interface CommandLatencies {

    /// The distribution of one command.
    ///
    /// @param calls the number of calls
    /// @param upTo the cumulative count for each upper bound in µs, without empty buckets
    record Distribution(long calls, SortedMap<Long, Long> upTo) {
    }

    /// By the full name of the command: `config|get`.
    Map<String, Distribution> distributions();
}
