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
public record Checkpoint(String rows, Optional<Basis> basis) {

    private static final Pattern BASIS = Pattern.compile("#(\\S+) (\\d+) (\\d+)\n");

    /**
     * What makes the rows up to the cursor complete.
     *
     * @param terms change whenever rows may have come or moved without events
     * @param offset no update before this stored offset has moved a row that is still to be sent
     * @param progress as {@link #progressOf} returns it
     */
    public record Basis(String terms, long offset, long progress) {}

    /** Returns a number that rises only while a backfill comes nearer to its end, and that falls when it begins again. */
    public static long progressOf(BackfillState state) {
        boolean isAtStart = state.cursor().length == 0;
        return of(state).basis().map(Basis::progress).orElse(isAtStart ? 0 : state.chunks());
    }

    static Checkpoint of(BackfillState state) {
        String text = new String(state.cursor(), StandardCharsets.UTF_8);
        Matcher basis = BASIS.matcher(text);
        return basis.lookingAt()
                ? new Checkpoint(
                        text.substring(basis.end()),
                        Optional.of(new Basis(
                                basis.group(1), Long.parseLong(basis.group(2)), Long.parseLong(basis.group(3)))))
                : new Checkpoint(text, Optional.empty());
    }

    byte[] bytes() {
        String first = basis.map(one -> "#" + one.terms + " " + one.offset + " " + one.progress + "\n")
                .orElse("");
        return (first + rows).getBytes(StandardCharsets.UTF_8);
    }
}
