package dev.penstock.replicator.pgoutput;

import dev.penstock.storage.model.Lsn;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Decodes a message that is too large for memory while it arrives, and omits its largest values. Stateless. */
public final class LargeMessages {

    private LargeMessages() {}

    /** @param in ends with the message */
    public static PgOutputMessage read(DataInputStream in) throws IOException, MalformedMessageException {
        byte tag = in.readByte();
        PgOutputMessage message = switch (tag) {
            case 'I', 'U', 'D' -> change(tag, in);
            case 'M' -> logical(in);
            default ->
                throw new MalformedMessageException(
                        "expected a row or a logical message of this size, but got tag " + (tag & 0xff));
        };
        if (in.read() >= 0) {
            throw new MalformedMessageException("expected nothing after the message, but more bytes follow");
        }
        return message;
    }

    private static PgOutputMessage change(byte tag, DataInputStream in) throws IOException, MalformedMessageException {
        int relation = in.readInt();
        byte kind = in.readByte();
        Tuple first = tuple(in);
        if (tag == 'D') {
            return new PgOutputMessage.Delete(relation, kind == 'K', first);
        }
        if (kind == 'N') {
            return tag == 'I'
                    ? new PgOutputMessage.Insert(relation, first)
                    : new PgOutputMessage.Update(relation, null, false, first);
        }
        in.skipNBytes(1);
        return new PgOutputMessage.Update(relation, first, kind == 'K', tuple(in));
    }

    private static Tuple tuple(DataInputStream in) throws IOException, MalformedMessageException {
        BoundedTuple tuple = new BoundedTuple();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            byte kind = in.readByte();
            switch (kind) {
                case 'n' -> tuple.addNull();
                case 'u' -> tuple.addUnchanged();
                case 't' -> value(in, tuple);
                default ->
                    throw new MalformedMessageException(
                            "expected a column of kind n, u or t, but got byte " + (kind & 0xff));
            }
        }
        return tuple.build();
    }

    private static void value(DataInputStream in, BoundedTuple tuple) throws IOException {
        int length = in.readInt();
        if (length > BoundedTuple.MAX_BYTES) {
            in.skipNBytes(length);
            tuple.addOmitted(length);
        } else {
            byte[] value = new byte[length];
            in.readFully(value);
            tuple.add(value);
        }
    }

    private static PgOutputMessage logical(DataInputStream in) throws IOException {
        boolean transactional = in.readByte() == 1;
        Lsn lsn = new Lsn(in.readLong());
        ByteArrayOutputStream prefix = new ByteArrayOutputStream();
        for (byte b = in.readByte(); b != 0; b = in.readByte()) {
            // What is kept of a longer prefix is too large for an event too.
            if (prefix.size() <= BoundedTuple.MAX_BYTES) {
                prefix.write(b);
            }
        }
        int length = in.readInt();
        in.skipNBytes(length);
        return new PgOutputMessage.Logical(
                transactional, lsn, prefix.toString(StandardCharsets.UTF_8), new byte[0], 0, 0, length);
    }
}
