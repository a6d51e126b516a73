package dev.penstock.client;

import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A connection that keeps what is sent over it. */
final class InMemorySocket implements WebSocket {

    final List<String> sent = new ArrayList<>();
    final CompletableFuture<Void> aborted = new CompletableFuture<>();

    /** Returns a socket whose node is never silent, and whose consumer gives up a receive that has failed. */
    static ReceiveSocket listener(Duration timeout, Runnable onTimeout) {
        return new ReceiveSocket(timeout, () -> true, onTimeout, livingNode(), attempt -> Optional.empty());
    }

    static NodeWatch livingNode() {
        return new NodeWatch(() -> CompletableFuture.completedFuture(null), () -> {});
    }

    @Override
    public CompletableFuture<WebSocket> sendText(CharSequence data, boolean last) {
        sent.add(data.toString());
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
