package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.cluster.Cluster;

class FreePortsTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aServerCanBindThePortAndItsBusPortButNoOtherFinderCanReserveThem() throws IOException {
        int port = FreePorts.next();
        for (int reserved : List.of(port, port + Cluster.BUS_PORT_DISTANCE)) {
            assertThat(FreePorts.reserve(reserved)).isFalse();
            assertThatThrownBy(() -> new DatagramSocket(reserved, LOOPBACK).close()).isInstanceOf(BindException.class);
            new ServerSocket(reserved, 1, LOOPBACK).close();
        }
    }

    @Test
    void aPortInUseIsNotOffered() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            assertThat(FreePorts.reserve(server.getLocalPort())).isFalse();
        }
    }

    @Test
    void portsDifferAndTheirBusPortsAreBelowTheEphemeralRange() {
        assertThat(FreePorts.next(100)).doesNotHaveDuplicates().allMatch(port -> port + Cluster.BUS_PORT_DISTANCE < 32_768);
    }
}
