package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderPortTest {

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void shouldTakeAPortThatWaitsForTheHandshakeForAlive() throws IOException {
        try (ServerSocket port = listen()) {
            assertThat(LeaderPort.refuses("127.0.0.1:" + port.getLocalPort(), Duration.ofMillis(10)))
                    .isFalse();
        }
    }

    @Test
    void shouldNoticeAProxyThatHasNothingBehindIt() throws Exception {
        try (ServerSocket proxy = listen()) {
            Thread closer = Thread.ofPlatform().start(() -> {
                try {
                    proxy.accept().close();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });

            assertThat(LeaderPort.refuses("127.0.0.1:" + proxy.getLocalPort(), Duration.ofMinutes(1)))
                    .isTrue();
            closer.join();
        }
    }
}
