package dev.penstock.replicator.render;

import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.Utf8;
import dev.penstock.storage.model.ChangeEvent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Renders events without a row: logical messages and gaps. Pure. */
public final class MessageRenderer {

    private MessageRenderer() {}

    /** Renders UTF-8 content as a JSON string, and other content as marked base64. */
    public static byte[] logical(PgOutputMessage.Logical message, Map<String, String> marks, JsonBytes out)
            throws EventTooLargeException {
        out.clear();
        ascii("{\"prefix\":", out);
        string(message.prefix(), out);
        if (message.omittedBytes() > 0) {
            ascii(",\"transactional\":" + message.transactional() + "}", out);
            return out.copy(0, out.length());
        }
        ascii(",\"content\":", out);
        int length = message.end() - message.start();
        out.require(length);
        boolean text = Utf8.isValid(message.bytes(), message.start(), message.end());
        if (text) {
            out.string(message.bytes(), message.start(), message.end());
        } else {
            out.require((length + 2L) / 3 * 4);
            byte[] base64 = Base64.getEncoder()
                    .encode(ByteBuffer.wrap(message.bytes(), message.start(), length))
                    .array();
            out.string(base64, 0, base64.length);
        }
        ascii(",\"transactional\":" + message.transactional(), out);
        for (Map.Entry<String, String> mark : marks.entrySet()) {
            ascii(",\"" + mark.getKey() + "\":", out);
            string(mark.getValue(), out);
        }
        ascii(text ? "}" : ",\"encoding\":\"base64\"}", out);
        return out.copy(0, out.length());
    }

    /** Returns the fragment {@code unparsed}, which says if the content is left out. */
    public static byte[] marks(PgOutputMessage.Logical message) {
        if (message.omittedBytes() == 0) {
            return ChangeEvent.ABSENT;
        }
        byte[] omitted = new Omissions(Map.of("content", (long) message.omittedBytes()), Map.of()).written();
        return ByteBuffer.allocate(2 + omitted.length)
                .put((byte) '[')
                .put((byte) ']')
                .put(omitted)
                .array();
    }

    /** @param incomplete the JSON object with the offsets of a transaction that the gap cuts off */
    public static byte[] gap(String fromLsn, String toLsn, String reason, Optional<JsonSlice> incomplete, JsonBytes out)
            throws EventTooLargeException {
        out.clear();
        ascii("{\"from_lsn\":", out);
        string(fromLsn, out);
        ascii(",\"to_lsn\":", out);
        string(toLsn, out);
        ascii(",\"reason\":", out);
        string(reason, out);
        if (incomplete.isPresent()) {
            ascii(",\"incomplete\":" + incomplete.get().written(), out);
        }
        ascii("}", out);
        return out.copy(0, out.length());
    }

    private static void ascii(String text, JsonBytes out) throws EventTooLargeException {
        out.raw(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void string(String text, JsonBytes out) throws EventTooLargeException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.string(utf8, 0, utf8.length);
    }
}
