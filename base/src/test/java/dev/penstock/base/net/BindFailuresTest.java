package dev.penstock.base.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.api.Test;

class BindFailuresTest {

    private static String binding(InetSocketAddress address) {
        try (ServerSocketChannel channel = ServerSocketChannel.open()) {
            channel.bind(address);
            return "bound";
        } catch (IOException | RuntimeException e) {
            return BindFailures.explain(new IOException("cannot listen", e), "http.bind");
        }
    }

    @Test
    void shouldNameWhatIsReallyMissing() throws IOException {
        assertThat(binding(InetSocketAddress.createUnresolved("n1.test", 0)))
                .contains("name does not resolve", "http.bind");
        assertThat(binding(new InetSocketAddress("203.0.113.77", 0))).contains("no interface of this machine");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(binding((InetSocketAddress) other.getLocalSocketAddress()))
                    .contains("Stop the program");
        }
    }
}
