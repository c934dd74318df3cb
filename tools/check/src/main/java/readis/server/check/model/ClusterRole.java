package readis.server.check.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import readis.cluster.HashSlot;
import readis.protocol.Bytes;

/// The node `{id1}` of a cluster. At first it owns the lower half of the slots, `{id2}` the upper half, and `{id3}` none.
final class ClusterRole implements Role {

    private static final String MYSELF = "{id1}";
    private static final Map<String, String> ADDRESSES = Map.of("{id2}", "127.0.0.1:{peer}", "{id3}", "127.0.0.1:{peer+1}");

    private final Script script;
    private final Keys keys;
    private final Map<Integer, String> newOwners = new HashMap<>();
    private final Map<Integer, String> migrating = new HashMap<>();
    private final Set<Integer> importing = new HashSet<>();
    private final Set<Integer> askingClients = new HashSet<>();

    ClusterRole(Script script, Keys keys) {
        this.script = script;
        this.keys = keys;
    }

    @Override
    public boolean perform(String step) {
        Request request = Request.parse(step);
        boolean isAsking = askingClients.contains(request.client());
        if (request.command().matches("(?i)ASKING")) {
            askingClients.add(request.client());
            script.request(request, Script.OK);
        } else if (request.command().matches("(?i)CLUSTER KEYSLOT \\S+")) {
            askingClients.remove(request.client());
            script.request(request, Script.integer(slotOf(request.word(2))));
        } else if (isValidSetSlot(request)) {
            setSlot(request, (int) request.number(2), request.word(3), request.word(4));
        } else {
            // Left out after ASKING: a malformed request may or may not count as the next command, and a key that is named
            // twice may count as one key or as several.
            return isAsking && (request.isMalformed() || Set.copyOf(request.keys()).size() < request.keys().size());
        }
        return true;
    }

    private static boolean isValidSetSlot(Request request) {
        return request.command().matches("(?i)CLUSTER SETSLOT \\d{1,5} (MIGRATING|IMPORTING|NODE) \\{id[123]}")
                && request.number(2) < HashSlot.COUNT;
    }

    @Override
    public void forget(int client) {
        askingClients.remove(client);
    }

    private void setSlot(Request request, int slot, String state, String node) {
        if (state.equals("NODE") && redisDiffers(slot, node)) {
            return;
        }
        boolean isAllowed = state.equals("NODE") || state.equals(owner(slot).equals(MYSELF) ? "MIGRATING" : "IMPORTING");
        askingClients.remove(request.client());
        script.request(request, isAllowed ? Script.OK : Script.ANY_ERROR);
        if (state.equals("NODE")) {
            newOwners.put(slot, node);
            migrating.remove(slot);
            importing.remove(slot);
        } else if (isAllowed && state.equals("MIGRATING")) {
            migrating.put(slot, node);
        } else if (isAllowed) {
            importing.add(slot);
        }
    }

    /// Redis neither gives away a slot nor ends its migration while it holds keys of it, and ends an import only by
    /// becoming the owner.
    private boolean redisDiffers(int slot, String newOwner) {
        if (!owner(slot).equals(MYSELF)) {
            return importing.contains(slot) && !newOwner.equals(MYSELF);
        }
        return Stream.concat(keys.names().stream(), keys.expired().stream()).anyMatch(key -> slotOf(key) == slot);
    }

    @Override
    public Optional<String> refusal(Request request) {
        boolean isAsking = askingClients.remove(request.client());
        List<Integer> slots = request.keys().stream().map(ClusterRole::slotOf).distinct().toList();
        if (slots.size() != 1) {
            return slots.isEmpty() ? Optional.empty() : Optional.of("CROSSSLOT...");
        }
        int slot = slots.getFirst();
        long missing = request.keys().stream().filter(key -> !keys.exists(key)).count();
        if (migrating.containsKey(slot) && missing == request.keys().size()) {
            return Optional.of("ASK " + slot + " " + ADDRESSES.get(migrating.get(slot)));
        }
        if (migrating.containsKey(slot) || (isAsking && importing.contains(slot))) {
            return missing > 0 && request.keys().size() > 1 ? Optional.of("TRYAGAIN...") : Optional.empty();
        }
        return owner(slot).equals(MYSELF) ? Optional.empty()
                : Optional.of("MOVED " + slot + " " + ADDRESSES.get(owner(slot)));
    }

    private String owner(int slot) {
        return newOwners.getOrDefault(slot, slot < HashSlot.COUNT / 2 ? MYSELF : "{id2}");
    }

    private static int slotOf(String key) {
        return HashSlot.of(Bytes.ofLatin1(key));
    }
}
