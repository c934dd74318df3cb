package readis.cluster;

import readis.protocol.Request;

/// The ways in which a command reaches the [SlotGates].
enum Origin {
    CLIENT, POSTPONED, UNBLOCKED, TRANSACTION, SCRIPT, MODULE;

    /// The verdict of the last gate on that way: an error, or `pass`.
    String verdict(ScriptedNode node, String line) {
        SlotGates gates = node.cluster.gates();
        Request request = ScriptedNode.request(line);
        String first = node.verdict(gates::check, request);
        return switch (this) {
            case CLIENT -> first;
            case POSTPONED -> node.verdict(gates::check, request);
            case UNBLOCKED -> node.verdict(gates::checkUnblocked, ScriptedNode.request(line));
            case TRANSACTION -> exec(node, request);
            case SCRIPT -> node.verdict(gates::checkScript, ScriptedNode.request(line));
            case MODULE -> node.verdict(gates::checkModule, request);
        };
    }

    private static String exec(ScriptedNode node, Request request) {
        node.queued.add(request);
        String verdict = node.route("EXEC");
        node.queued.clear();
        return verdict;
    }
}
