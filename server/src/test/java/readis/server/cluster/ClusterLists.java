package readis.server.cluster;

import java.util.List;

/// Accesses lists across a cluster through a cluster-aware client library, whose exceptions propagate.
interface ClusterLists extends AutoCloseable {

    /// Returns when the server has acknowledged it.
    void append(String key, String value);

    List<String> read(String key);

    @Override
    void close();
}
