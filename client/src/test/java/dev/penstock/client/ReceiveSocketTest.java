package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReceiveSocketTest {

    @Test
    void shouldCloseWhenIdleButNotWhileAReceiveHasNoResponse() throws Exception {
        ReceiveSocket socket = new ReceiveSocket(Duration.ofMinutes(1), Duration.ofNanos(1), () -> true, () -> {});
        InMemorySocket connection = new InMemorySocket();
        CompletableFuture<Received> received = socket.receive(ReceiveOptions.upTo(10));
        socket.onOpen(connection);
        assertThat(socket.isOver()).isFalse();

        var unused = socket.onBinary(connection, StandardCharsets.UTF_8.encode("{\"messages\":[]}"), true);

        connection.aborted.get();
        assertThat(received.get().messages()).isEmpty();
        assertThat(socket.isOver()).isTrue();
    }
}
