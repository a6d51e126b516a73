package dev.penstock.broker.protocols.sqs.query;

import dev.penstock.broker.http.Pieces;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Collects the text of an XML document as UTF-8. The methods throw {@link Pieces.TooLarge}. One use. */
final class XmlOutput {

    /** It allows for the largest event with nothing but ampersands, each of which takes five bytes. */
    private static final long MAX_BYTES = 81L << 20;

    private static final int BUFFER_CHARACTERS = 16 << 10;

    private final Pieces pieces = new Pieces(MAX_BYTES);
    private final StringBuilder buffer = new StringBuilder(512);

    XmlOutput append(char markup) {
        buffer.append(markup);
        return this;
    }

    XmlOutput append(String xml) {
        if (buffer.append(xml).length() >= BUFFER_CHARACTERS) {
            flush();
        }
        return this;
    }

    private void flush() {
        byte[] bytes = buffer.toString().getBytes(StandardCharsets.UTF_8);
        pieces.write(bytes, 0, bytes.length);
        buffer.setLength(0);
    }

    List<byte[]> finish() {
        flush();
        return pieces.list();
    }
}
