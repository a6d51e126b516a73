package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.pgoutput.BoundedTuple;
import dev.penstock.replicator.pgoutput.Tuple;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Parses rows in COPY's text form: fields between tabs, {@code \\N} for null, backslash escapes. Pure. */
public final class CopyText {

    private CopyText() {}

    /** @param line line with its line end; overwritten */
    public static Tuple row(byte[] line, int columns) {
        int[] ranges = new int[2 * columns];
        int end = line.length > 0 && line[line.length - 1] == '\n' ? line.length - 1 : line.length;
        int length = 0;
        int at = 0;
        for (int column = 0; column < columns; column++) {
            int fieldEnd = at;
            while (fieldEnd < end && line[fieldEnd] != '\t') {
                fieldEnd++;
            }
            ranges[2 * column] = length;
            if (fieldEnd - at == 2 && line[at] == '\\' && line[at + 1] == 'N') {
                ranges[2 * column + 1] = -1;
            } else {
                int start = length;
                length = unescape(line, at, fieldEnd, length);
                ranges[2 * column + 1] = length - start;
            }
            at = fieldEnd + 1;
        }
        if (at != end + 1 && columns > 0) {
            throw new IllegalStateException(
                    "expected " + columns + " fields in a row of COPY, but it has more or fewer");
        }
        return Tuple.of(line, ranges);
    }

    /** Reads a line that is too large for memory, and omits its largest values. */
    static Tuple largeRow(InputStream line) throws IOException {
        BoundedTuple row = new BoundedTuple();
        byte[] part = new byte[64 << 10];
        byte[] field = new byte[BoundedTuple.MAX_BYTES];
        int length = 0;
        boolean escaped = false;
        for (int count = line.read(part); count > 0; count = line.read(part)) {
            for (int i = 0; i < count; i++) {
                byte b = part[i];
                if (escaped && b == 'N') {
                    length = -1;
                } else if (b == '\t' || b == '\n') {
                    add(field, length, row);
                    length = 0;
                } else if (escaped || b != '\\') {
                    if (length < field.length) {
                        field[length] = escaped ? meant(b) : b;
                    }
                    length++;
                }
                escaped = !escaped && b == '\\';
            }
        }
        return row.build();
    }

    private static void add(byte[] field, int length, BoundedTuple row) {
        if (length < 0) {
            row.addNull();
        } else if (length > field.length) {
            row.addOmitted(length);
        } else {
            row.add(Arrays.copyOf(field, length));
        }
    }

    /** Writes the field to the index {@code length}, which is not after its own. */
    private static int unescape(byte[] line, int at, int end, int length) {
        int next = length;
        for (int i = at; i < end; i++) {
            byte b = line[i];
            if (b == '\\' && i + 1 < end) {
                i++;
                b = meant(line[i]);
            }
            line[next++] = b;
        }
        return next;
    }

    private static byte meant(byte code) {
        return switch (code) {
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'v' -> 0x0b;
            default -> code;
        };
    }
}
