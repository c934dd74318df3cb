package readis.testing.spring;

import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import readis.testing.TestCluster;
import readis.testing.TestRedis;

/// What the application under test connects to. The connection details and the properties both derive from it, so that
/// Spring Boot's connection factory and the application's own clients see the same data.
///
/// @param server the master, or a cluster's first node
/// @param clusterNodes empty unless the application uses the test's cluster
/// @param database that of Spring Boot's connection factory
record TestDeployment(TestRedis server, List<TestRedis> clusterNodes, int database) {

    /// A test that declares a separate [TestRedis] beside its cluster has two deployments. Then the application's own
    /// properties choose.
    ///
    /// @param wantsCluster whether they name cluster nodes
    static TestDeployment in(BeanFactory beans, boolean wantsCluster, WantedDatabases databases) {
        TestRedis redis = beans.getBean(TestRedis.class);
        return cluster(beans).map(TestCluster::nodes).filter(nodes -> wantsCluster || nodes.contains(redis))
                .map(nodes -> new TestDeployment(nodes.getFirst(), nodes, 0))
                .orElseGet(() -> new TestDeployment(redis, List.of(), databases.primary(redis)));
    }

    /// The first cluster that the test declares.
    static Optional<TestCluster> cluster(BeanFactory beans) {
        return beans.getBeanProvider(TestCluster.class).stream().findFirst();
    }
}
