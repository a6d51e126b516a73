package dev.penstock.broker.http;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The opening handshake of RFC 6455, without extensions and subprotocols. Stateless. */
public final class WebSocketHandshake {

    /** Appended to the client's key (section 1.3). */
    private static final String SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    /** The server restarts: the client is to reconnect. */
    public static final int COME_AGAIN = 1012;

    /** Sixteen bytes in base64 (section 4.2.1). */
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");

    private WebSocketHandshake() {}

    /** The refusal of such a request has to name the version that the server speaks (section 4.2.2). */
    public static boolean hasOtherVersion(RequestHead head) {
        return head.headers().hasToken("Upgrade", "websocket")
                && !head.headers().all("Sec-WebSocket-Version").equals(List.of("13"));
    }

    public static boolean isAsked(RequestHead head) {
        return head.method().equals("GET")
                && head.http11()
                && head.headers().hasToken("Upgrade", "websocket")
                && head.headers().hasToken("Connection", "upgrade")
                && head.headers()
                        .first("Sec-WebSocket-Version")
                        .filter("13"::equals)
                        .isPresent()
                && KEY.matcher(String.join(",", head.headers().all("Sec-WebSocket-Key")))
                        .matches();
    }

    /** The response to a request that {@link #isAsked asks} for a WebSocket. */
    public static Response accept(RequestHead head, Response.Feed messages, Response.Listener client) {
        return accept(head).followedBy(messages).heardBy(client);
    }

    /** The same response, to which a feed and a listener have to be added. */
    public static Response accept(RequestHead head) {
        String key = head.headers().first("Sec-WebSocket-Key").orElse("");
        byte[] digest;
        try {
            digest = MessageDigest.getInstance("SHA-1").digest((key + SUFFIX).getBytes(StandardCharsets.ISO_8859_1));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
        return Response.empty(101)
                .with("Connection", "Upgrade")
                .with("Upgrade", "websocket")
                .with("Sec-WebSocket-Accept", Base64.getEncoder().encodeToString(digest));
    }

    /** Accepts, and closes at once. */
    public static Response closing(RequestHead head) {
        return accept(head, () -> CompletableFuture.completedFuture(List.of()), new Response.Listener() {
            @Override
            public void received(String text) {}

            @Override
            public void closed() {}

            @Override
            public int closeCode() {
                return COME_AGAIN;
            }
        });
    }
}
