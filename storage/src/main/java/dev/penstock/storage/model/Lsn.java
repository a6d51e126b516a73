package dev.penstock.storage.model;

/** Postgres WAL position: unsigned 64 bits, written {@code X/Y} in upper-case hexadecimal as Postgres does. */
public record Lsn(long value) implements Comparable<Lsn> {

    public static final Lsn ZERO = new Lsn(0);

    /** Parses {@code X/Y}. Throws {@link IllegalArgumentException} that names any other text. */
    public static Lsn parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 1 || slash > 8 || text.length() - slash - 1 < 1 || text.length() - slash - 1 > 8) {
            throw notAnLsn(text);
        }
        try {
            long high = Long.parseUnsignedLong(text, 0, slash, 16);
            long low = Long.parseUnsignedLong(text, slash + 1, text.length(), 16);
            return new Lsn(high << 32 | low);
        } catch (NumberFormatException e) {
            throw notAnLsn(text);
        }
    }

    private static IllegalArgumentException notAnLsn(String text) {
        return new IllegalArgumentException("expected an LSN such as 16/B374D848, but got '" + text + "'");
    }

    public boolean isAfter(Lsn other) {
        return compareTo(other) > 0;
    }

    public Lsn max(Lsn other) {
        return isAfter(other) ? this : other;
    }

    public Lsn plus(long bytes) {
        return new Lsn(value + bytes);
    }

    /** Rounds down to where a record can begin or end. Postgres aligns records to 8 bytes, and on some machines to 4. */
    public Lsn aligned() {
        return new Lsn(value & -4);
    }

    public boolean isAligned() {
        return equals(aligned());
    }

    /** Bytes of WAL from {@code earlier} to this position. */
    public long minus(Lsn earlier) {
        return value - earlier.value;
    }

    @Override
    public int compareTo(Lsn other) {
        return Long.compareUnsigned(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toHexString(value >>> 32).toUpperCase(java.util.Locale.ROOT)
                + "/"
                + Long.toHexString(value & 0xffff_ffffL).toUpperCase(java.util.Locale.ROOT);
    }
}
