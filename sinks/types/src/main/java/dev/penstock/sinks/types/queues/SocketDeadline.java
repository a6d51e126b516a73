package dev.penstock.sinks.types.queues;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Closes a socket unless the work on it ends in time. A write to a server that does not read has no timeout, and ignores interrupts. */
public final class SocketDeadline {

    private final CompletableFuture<Boolean> isLate = new CompletableFuture<>();

    @SuppressWarnings("FutureReturnValueIgnored") // The action cannot fail.
    public SocketDeadline(Socket socket, long millis) {
        isLate.completeOnTimeout(true, millis, TimeUnit.MILLISECONDS).thenAccept(late -> {
            if (late) {
                abort(socket);
            }
        });
    }

    public boolean hasPassed() {
        return isLate.getNow(false);
    }

    public void cancel() {
        isLate.complete(false);
    }

    /** Closes a socket at once. What it has not sent is discarded, so that it cannot arrive after the writes of the next connection. */
    public static void abort(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
            // A socket with TLS would otherwise wait for the server's last message.
            socket.setSoTimeout(1);
        } catch (IOException alreadyClosed) {
            // There is nothing left to free.
        }
    }
}
