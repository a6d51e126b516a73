package dev.penstock.client;

import java.net.http.HttpRequest;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One receive with all its repetitions. They have the same id, so a repetition gets the messages of a response that was lost.
 * Thread-safe.
 */
final class ReceiveAttempt {

    static final String ID_HEADER = "Penstock-Attempt-Id";

    /** The value of {@code Prefer} on a socket. It also allows larger receives, and ranges of receipts. */
    static final String COMPACT = "compact, compact-2";

    private final String id;
    private final ReceiveOptions options;
    private final boolean isOfSocket;
    private final AtomicInteger sent;

    private ReceiveAttempt(String id, ReceiveOptions options, boolean isOfSocket) {
        this.id = id;
        this.options = options;
        this.isOfSocket = isOfSocket;
        this.sent = new AtomicInteger(isOfSocket ? 1 : 0);
    }

    static ReceiveAttempt of(ReceiveOptions options) {
        return new ReceiveAttempt(newId(), options, false);
    }

    /**
     * Returns the attempt of a receive that has failed on a socket.
     *
     * @param number the position of the receive on its socket, from 1
     */
    static ReceiveAttempt ofSocket(String socketId, long number, ReceiveOptions options) {
        return new ReceiveAttempt(socketId + "." + number, options, true);
    }

    static String newId() {
        return UUID.randomUUID().toString();
    }

    ReceiveOptions options() {
        return options;
    }

    boolean isOfSocket() {
        return isOfSocket;
    }

    /** Makes this request the next one of the attempt. */
    void addHeaders(HttpRequest.Builder request) {
        request.header(ID_HEADER, id).header("Penstock-Attempt-Number", Integer.toString(sent.incrementAndGet()));
        if (isOfSocket) {
            request.header("Prefer", COMPACT);
        }
    }

    /** Even a living node cannot know whether the client has read a response before it closed the connection. */
    boolean mayHoldLeases() {
        return sent.get() > 0;
    }
}
