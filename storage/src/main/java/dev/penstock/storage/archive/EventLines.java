package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.json.JsonScan;
import dev.penstock.storage.model.ChangeEvent;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Turns the JSON of an event into a line, and back into its stored fragments. A column of the type {@code json} can have line breaks between
 * its tokens. The line has spaces there, and the index has their places. Stateless.
 */
final class EventLines {

    private static final byte[] NULL = "null".getBytes(UTF_8);
    private static final byte[] EMPTY_OBJECT = "{}".getBytes(UTF_8);
    private static final byte[] EMPTY_ARRAY = "[]".getBytes(UTF_8);
    private static final byte[] CONTEXT = "\"context".getBytes(UTF_8);

    /** These precede the record, these the key, and these the optional members of the metadata. */
    private static final int FIRST_MEMBERS = 3;

    private static final int FIRST_METADATA = 4;
    private static final int COMMIT_METADATA = 4;

    private EventLines() {}

    /** Writes the line, and to {@code shape} its length and its breaks. */
    static void write(byte[] json, OutputStream lines, ByteWriter shape) throws IOException {
        shape.varint(json.length);
        int written = 0;
        for (int i = 0; i < json.length; i++) {
            if (json[i] == '\n' || json[i] == '\r') {
                shape.varint((i - written + 1L) << 1 | (json[i] == '\r' ? 1 : 0));
                lines.write(json, written, i - written);
                lines.write(' ');
                written = i + 1;
            }
        }
        shape.varint(0);
        lines.write(json, written, json.length - written);
        lines.write('\n');
    }

    /** Returns the JSON that was given to {@link #write}. */
    static byte[] read(DataInputStream lines, ByteReader shape) throws IOException {
        byte[] json = new byte[shape.bounded("the length of a line", BatchCodec.MAX_BODY_BYTES)];
        lines.readFully(json);
        if (lines.read() != '\n') {
            throw shape.failure("expected the end of a line");
        }
        int at = -1;
        for (long next = shape.varint(); next != 0; next = shape.varint()) {
            at += (int) (next >>> 1);
            json[at] = (byte) ((next & 1) == 0 ? '\n' : '\r');
        }
        return json;
    }

    /** Returns the event of the index with the values of its JSON, whose members have a fixed order. */
    static ChangeEvent withValues(ChangeEvent event, byte[] json) {
        Members members = new Members(json);
        members.skip(FIRST_MEMBERS);
        byte[] record = members.fragment(NULL);
        byte[] changes = members.fragment(EMPTY_OBJECT);
        byte[] unchanged = members.fragment(EMPTY_ARRAY);
        members.enter();
        members.skip(FIRST_METADATA);
        byte[] key = members.fragment(NULL);
        members.skip(COMMIT_METADATA);
        byte[] unparsed = members.untilContext();
        byte[] context = members.hasNext() ? members.fragment(NULL) : ChangeEvent.ABSENT;
        return new ChangeEvent(
                event.position(),
                event.action(),
                event.subject(),
                event.commitMicros(),
                event.xid(),
                event.keyHash(),
                event.oldKeyHash(),
                event.barrier(),
                record,
                changes,
                unchanged,
                key,
                unparsed,
                event.sendOptions(),
                context);
    }

    /** Stands on the brace or the comma before a member. */
    private static final class Members {
        private final byte[] json;
        private int at;

        Members(byte[] json) {
            this.json = json;
        }

        boolean hasNext() {
            return json[at] != '}';
        }

        void enter() {
            at = startOfValue();
        }

        void skip(int members) {
            for (int i = 0; i < members; i++) {
                at = JsonScan.endOfValue(json, startOfValue(), json.length);
            }
        }

        /** The value that stands for a missing fragment is not stored. */
        byte[] fragment(byte[] whenAbsent) {
            int start = startOfValue();
            skip(1);
            return Arrays.equals(json, start, at, whenAbsent, 0, whenAbsent.length)
                    ? ChangeEvent.ABSENT
                    : Arrays.copyOfRange(json, start, at);
        }

        /** Returns the value of {@code unparsed} together with the members that follow it. */
        byte[] untilContext() {
            if (!hasNext() || isContext()) {
                return ChangeEvent.ABSENT;
            }
            int start = startOfValue();
            while (hasNext() && !isContext()) {
                skip(1);
            }
            return Arrays.copyOfRange(json, start, at);
        }

        private boolean isContext() {
            return Arrays.equals(
                    json, at + 1, Math.min(json.length, at + 1 + CONTEXT.length), CONTEXT, 0, CONTEXT.length);
        }

        private int startOfValue() {
            return JsonScan.endOfString(json, at + 2, json.length) + 1;
        }
    }
}
