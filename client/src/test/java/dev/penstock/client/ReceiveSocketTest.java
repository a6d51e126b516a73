package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReceiveSocketTest {

    @Test
    void shouldCloseWhenIdleButNotWhileAReceiveHasNoResponse() throws Exception {
        ReceiveSocket socket = new ReceiveSocket(Duration.ofMinutes(1), Duration.ofNanos(1), () -> true, () -> {});
        InMemorySocket connection = new InMemorySocket();
        CompletableFuture<List<Message>> received = socket.receive(ReceiveOptions.upTo(10));
        socket.onOpen(connection);
        assertThat(socket.isOver()).isFalse();

        var unused = socket.onBinary(connection, StandardCharsets.UTF_8.encode("{\"messages\":[]}"), true);

        connection.aborted.get();
        assertThat(received.get()).isEmpty();
        assertThat(socket.isOver()).isTrue();
    }

    private static final class InMemorySocket implements WebSocket {

        final CompletableFuture<Void> aborted = new CompletableFuture<>();

        @Override
        public CompletableFuture<WebSocket> sendText(CharSequence data, boolean last) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletableFuture<WebSocket> sendBinary(ByteBuffer data, boolean last) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletableFuture<WebSocket> sendPing(ByteBuffer message) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletableFuture<WebSocket> sendPong(ByteBuffer message) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public CompletableFuture<WebSocket> sendClose(int code, String reason) {
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public void request(long n) {}

        @Override
        public String getSubprotocol() {
            return "";
        }

        @Override
        public boolean isOutputClosed() {
            return aborted.isDone();
        }

        @Override
        public boolean isInputClosed() {
            return aborted.isDone();
        }

        @Override
        public void abort() {
            aborted.complete(null);
        }
    }
}
