package dev.penstock.broker.events;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * An event's id: 48 bits of commit milliseconds, 16 bits of source epoch, 64 bits of offset. Computed on read, so that
 * an id leads to its offset without an index. Its text is a ULID (Crockford's base 32, 26 characters); the same 128
 * bits as a UUID are the SQS MessageId. Frozen: golden files hold it.
 */
public final class EventId {

    private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final byte[] ALPHABET = DIGITS.getBytes(StandardCharsets.US_ASCII);
    static final int ULID_CHARACTERS = 26;
    private static final int UUID_CHARACTERS = 36;

    private EventId() {}

    public static UUID of(long commitMicros, int epoch, long offset) {
        long millis = Math.floorDiv(commitMicros, 1000L);
        return new UUID((millis << 16) | (epoch & 0xffffL), offset);
    }

    /** Parses an id in either form, in upper or lower case; empty if it is none. */
    public static Optional<UUID> parse(String text) {
        if (text.length() == UUID_CHARACTERS) {
            try {
                return Optional.of(UUID.fromString(text))
                        .filter(id -> id.toString().equalsIgnoreCase(text));
            } catch (IllegalArgumentException notOne) {
                return Optional.empty();
            }
        }
        // 26 characters hold 130 bits: the first is below 8.
        if (text.length() != ULID_CHARACTERS || text.charAt(0) > '7') {
            return Optional.empty();
        }
        long high = 0;
        long low = 0;
        for (int i = 0; i < ULID_CHARACTERS; i++) {
            int digit = DIGITS.indexOf(Character.toUpperCase(text.charAt(i)));
            if (digit < 0) {
                return Optional.empty();
            }
            high = (high << 5) | (low >>> 59);
            low = (low << 5) | digit;
        }
        return Optional.of(new UUID(high, low));
    }

    public static String text(UUID id) {
        return new String(ulid(id), StandardCharsets.US_ASCII);
    }

    /** The text in ASCII. */
    static byte[] ulid(UUID id) {
        byte[] ulid = new byte[ULID_CHARACTERS];
        long high = id.getMostSignificantBits();
        long low = id.getLeastSignificantBits();
        for (int i = ULID_CHARACTERS - 1; i >= 0; i--) {
            ulid[i] = ALPHABET[(int) (low & 31)];
            low = (low >>> 5) | (high << 59);
            high >>>= 5;
        }
        return ulid;
    }
}
