package readis.server.check.model;

import java.util.List;
import java.util.stream.IntStream;

/// The arguments of LRANGE and ZRANGE. Both ends are included, and a negative one counts from the end.
record IndexRange(long start, long stop) {

    static IndexRange of(Request request) {
        return new IndexRange(request.number(2), request.number(3));
    }

    List<String> select(List<String> all) {
        long first = start < 0 ? start + all.size() : start;
        long last = stop < 0 ? stop + all.size() : stop;
        return IntStream.range(0, all.size()).filter(i -> i >= first && i <= last).mapToObj(all::get).toList();
    }
}
