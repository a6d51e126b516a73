package dev.penstock.storage.model;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** The text with which a consumer says why a delivery has failed. Stateless. */
public final class ErrorText {

    /** In UTF-8. It is enough for the message of an exception, and every failed message stores a copy. */
    public static final int MAX_BYTES = 1_024;

    private ErrorText() {}

    public static boolean isValid(String text) {
        return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    /** Returns as many whole characters as fit. */
    public static String cut(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(CharBuffer.wrap(text), bytes, true);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
    }
}
