package readis.server.check.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// The list commands. BLPOP does not wait here, as inside a transaction; see [Waiters].
///
/// Arguments are parsed before the key's type is checked, so a request that is wrong in both may get either error.
record Lists(Keys keys) {

    List<String> reply(Request request) {
        String key = request.word(1);
        return switch (request.name()) {
            case "RPUSH" -> push(request, List::addLast);
            case "LPUSH" -> push(request, List::addFirst);
            case "LLEN" -> Script.integer(elements(key).size());
            case "LRANGE" -> Script.bulks(IndexRange.of(request).select(elements(key)));
            case "LPOP" -> request.arguments().size() == 1 ? pop(key) : pop(key, request.number(2));
            case "BLPOP" -> popFirstThatExists(request);
            default -> throw new IllegalArgumentException("not a list command: " + request.name());
        };
    }

    private List<String> elements(String key) {
        return keys.value(key, Value.Elements.class).map(Value.Elements::all).orElse(List.of());
    }

    private List<String> push(Request request, BiConsumer<List<String>, String> add) {
        List<String> list = new ArrayList<>(elements(request.word(1)));
        request.arguments().stream().skip(1).forEach(element -> add.accept(list, element));
        keys.update(request.word(1), new Value.Elements(list));
        return Script.integer(list.size());
    }

    private List<String> pop(String key) {
        return keys.exists(key) ? Script.bulk(take(key, 1).getFirst()) : Script.NIL;
    }

    private List<String> pop(String key, long count) {
        if (count < 0) {
            return Script.ANY_ERROR;
        }
        return keys.exists(key) ? Script.bulks(take(key, count)) : Script.NIL_ARRAY;
    }

    private List<String> popFirstThatExists(Request request) {
        if (!request.hasValidTimeout()) {
            return Script.ANY_ERROR;
        }
        return request.keys().stream().filter(keys::exists).findFirst()
                .map(key -> Script.bulks(List.of(key, take(key, 1).getFirst()))).orElse(Script.NIL_ARRAY);
    }

    private List<String> take(String key, long count) {
        List<String> list = elements(key);
        if (count >= list.size()) {
            keys.remove(List.of(key));
        } else if (count > 0) {
            keys.update(key, new Value.Elements(list.stream().skip(count).toList()));
        }
        return list.stream().limit(count).toList();
    }
}
