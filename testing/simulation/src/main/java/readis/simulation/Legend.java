package readis.simulation;

import java.util.ArrayList;
import java.util.List;

/// What a reader needs before the events of a run: the nodes as [Deployment] starts them, and the columns.
final class Legend {

    private Legend() {
    }

    static String of(Script script) {
        return """
                Nodes at the start:
                  %s
                Columns: simulated time in seconds, the node (if any), and a step of the script or what happened.
                The steps, such as 'load', and the vote counts are explained in docs/reference/simulator.md.

                """.formatted(String.join("\n  ", roles(script)));
    }

    private static List<String> roles(Script script) {
        return switch (script.scenario()) {
            case STANDALONE, REPLICATION -> chainRoles(script.first());
            case SENTINEL -> sentinelRoles(script.groups(), script.second());
            case CLUSTER -> clusterRoles(script.first(), script.second());
        };
    }

    private static List<String> chainRoles(List<String> chain) {
        List<String> roles = new ArrayList<>(List.of(chain.getFirst() + ": master"));
        for (int i = 1; i < chain.size(); i++) {
            roles.add(chain.get(i) + ": replica of " + chain.get(i - 1));
        }
        return roles;
    }

    private static List<String> sentinelRoles(List<List<String>> groups, List<String> sentinels) {
        List<String> roles = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            String master = groups.get(i).getFirst();
            roles.add(master + ": master, which the sentinels call " + Deployment.masterName(i));
            groups.get(i).stream().skip(1).forEach(replica -> roles.add(replica + ": replica of " + master));
        }
        sentinels.forEach(sentinel -> roles.add(sentinel + ": sentinel"));
        return roles;
    }

    private static List<String> clusterRoles(List<String> masters, List<String> replicas) {
        List<String> roles = new ArrayList<>();
        masters.forEach(master -> roles.add(master + ": master"));
        for (int i = 0; i < replicas.size(); i++) {
            roles.add(replicas.get(i) + ": replica of " + masters.get(i % masters.size()));
        }
        return roles;
    }
}
