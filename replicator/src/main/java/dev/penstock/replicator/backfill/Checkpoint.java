package dev.penstock.replicator.backfill;

import dev.penstock.storage.model.BackfillState;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the log stores as the cursor of a table's backfill.
 *
 * @param rows the text of a {@code RowCursor}, or empty before the first row
 */
record Checkpoint(String rows, Optional<Basis> basis) {
    /** Below this level only the rows are stored. */
    static final int FEATURE_LEVEL = 9;

    private static final Pattern BASIS = Pattern.compile("#(\\S+) (\\d+)\n");

    /**
     * What makes the rows up to the cursor complete.
     *
     * @param terms change whenever rows may have come or moved without events
     * @param offset no update before this stored offset has moved a row that is still to be sent
     */
    record Basis(String terms, long offset) {}

    static Checkpoint of(BackfillState state) {
        String text = new String(state.cursor(), StandardCharsets.UTF_8);
        Matcher basis = BASIS.matcher(text);
        return basis.lookingAt()
                ? new Checkpoint(
                        text.substring(basis.end()),
                        Optional.of(new Basis(basis.group(1), Long.parseLong(basis.group(2)))))
                : new Checkpoint(text, Optional.empty());
    }

    byte[] bytes() {
        String first =
                basis.map(one -> "#" + one.terms + " " + one.offset + "\n").orElse("");
        return (rows.isEmpty() ? "" : first + rows).getBytes(StandardCharsets.UTF_8);
    }
}
