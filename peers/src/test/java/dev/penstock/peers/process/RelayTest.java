package dev.penstock.peers.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class RelayTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    @Test
    void shouldPassMoreThanItsWindowInOrderAndThenTheEnd() throws Exception {
        byte[] bytes = new byte[24 << 20];
        new SplittableRandom(1).nextBytes(bytes);
        bytes[0] = 22;
        try (Relay relay = new Relay();
                ServerSocket server = new ServerSocket(0, 1, HOST);
                Socket client = new Socket(HOST, relay.open(server.getLocalPort(), Duration.ofMillis(100)));
                Socket accepted = server.accept()) {
            FutureTask<byte[]> read = new FutureTask<>(accepted.getInputStream()::readAllBytes);
            new Thread(read).start();

            client.getOutputStream().write(bytes);
            relay.check(Set.of());
            client.shutdownOutput();

            assertThat(Arrays.mismatch(read.get(), bytes)).isEqualTo(-1);
        }
    }

    @Test
    void shouldDelayBothWaysAndNoticePlainText() throws IOException {
        try (Relay relay = new Relay();
                ServerSocket server = new ServerSocket(0, 1, HOST);
                Socket client = new Socket(HOST, relay.open(server.getLocalPort(), Duration.ofMillis(100)));
                Socket accepted = server.accept()) {
            long startNanos = System.nanoTime();

            client.getOutputStream().write('G');
            accepted.getOutputStream().write(accepted.getInputStream().read());

            assertThat(client.getInputStream().read()).isEqualTo('G');
            assertThat(System.nanoTime() - startNanos).isGreaterThan(99_000_000);
            assertThatThrownBy(() -> relay.check(Set.of())).hasMessageContaining("has no TLS");
        }
    }

    @Test
    void shouldNoticeABypassUnlessItIsExempt() throws IOException {
        try (Relay relay = new Relay();
                ServerSocket server = new ServerSocket(0, 1, HOST);
                Socket straight = new Socket(HOST, server.getLocalPort())) {
            relay.open(server.getLocalPort(), Duration.ofMillis(1));

            relay.check(Set.of(straight.getLocalPort()));
            assertThatThrownBy(() -> relay.check(Set.of())).hasMessageContaining("bypasses the relay");
        }
    }
}
