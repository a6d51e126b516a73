package dev.penstock.storage.json;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * What Postgres has sent of the row before an update. The table's version tells that, unless the row is in a partition that is published
 * under the name of its root. If one of the two has REPLICA IDENTITY FULL, the event has the member {@code old_row} in its metadata.
 */
public enum OldRow {
    /** The event names all columns that the update has changed. */
    FULL,

    /** The event has old values only of the replica identity. */
    KEY;

    public static final String MEMBER = "old_row";

    /** Reads the fragment {@code unparsed} of a stored event. */
    public static Optional<OldRow> stored(JsonSlice unparsed) {
        JsonSlice member = unparsed.length() == 0
                ? JsonSlice.NULL
                : Omissions.metadata(unparsed).member(MEMBER);
        return member.length() == 0 || member.isNull()
                ? Optional.empty()
                : Optional.of(valueOf(member.text().toUpperCase(Locale.ROOT)));
    }

    /** Returns the member with a comma before it. It is the last one that a source writes into the fragment {@code unparsed}. */
    public byte[] written() {
        return (",\"" + MEMBER + "\":\"" + name().toLowerCase(Locale.ROOT) + "\"").getBytes(StandardCharsets.UTF_8);
    }
}
