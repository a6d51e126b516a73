package dev.penstock.broker.http.peer;

/**
 * A frame on a channel between peers: {@code u32 length, u8 kind, u64 id, payload, 32 bytes code}; the length counts
 * the bytes after it. The payload of a call is {@code u16 length, path, body}.
 *
 * @param id of the call; 0 where there is none
 * @param path of the handler that is called; empty in all but a call
 * @param payload of a call, its body
 */
record Frame(Type kind, long id, String path, byte[] payload) {

    Frame(Type kind, long id, byte[] payload) {
        this(kind, id, "", payload);
    }

    /** The largest body that can be configured (64 MiB), an event of 16 MiB whose quotes a protocol doubles, and some head. */
    static final int MAX_BYTES = 68 * 1024 * 1024;

    /** The code travels: never renumber. */
    enum Type {
        /** First of each side: the sender's node id. Proves that the sender has the key. */
        HELLO(1),
        /** A request to a handler. */
        CALL(2),
        /** The response to the call with that id. */
        ANSWER(3),
        /** The call with that id was not handled, or its handler failed; the payload has the reason. */
        REFUSAL(4),
        /** The caller does not wait for the response any more, or could not use it. */
        CANCEL(5),
        /** Its id is the time until the next one in milliseconds, or 0 if the sender promises none. */
        PING(6),
        PONG(7);

        private static final Type[] BY_CODE = values();

        private final int code;

        Type(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }

        static Type ofCode(int code) {
            if (code < 1 || code > BY_CODE.length) {
                throw new IllegalArgumentException(
                        "expected a frame kind 1 to " + BY_CODE.length + ", but got " + code);
            }
            return BY_CODE[code - 1];
        }
    }

    private static final byte[] NOTHING = new byte[0];

    static Frame of(Type kind, long id) {
        return new Frame(kind, id, NOTHING);
    }
}
