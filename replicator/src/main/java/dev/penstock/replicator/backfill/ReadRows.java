package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.List;

/**
 * Rendered rows of a table, as many as fit into one batch.
 *
 * @param of result of the read from the first of these rows on, which may have more rows
 * @param cursor position behind the last row, and behind rows that a condition excluded there
 * @param complete true if no row follows
 */
record ReadRows(RowReader.Rows of, List<ChangeEvent> events, String cursor, boolean complete) {

    /** Limit of a chunk, which is stored as one batch in one entry; a single larger row passes alone. */
    static final int MAX_BYTES = 448 << 10;

    ReadRows {
        events = List.copyOf(events);
    }

    /** Limit of a chunk's rows. */
    static final int MOST_ROWS = 10_000;

    /** Returns at least one chunk, and at most as many as were requested. Rows beyond these are left out. */
    static List<ReadRows> render(RowReader.Request request, RowReader.Rows rows, NumberForms forms, EventLimit limit)
            throws BackfillRefused {
        List<ReadRows> chunks = new ArrayList<>();
        boolean isFull = !rows.complete() && rows.end().isEmpty();
        RowReader.Rows rest = rows;
        do {
            int left = rest.tuples().size();
            int share = isFull ? 1 + (left - 1) / (request.chunks() - chunks.size()) : MOST_ROWS;
            ReadRows chunk = renderFirst(share, request, rest, forms, limit);
            chunks.add(chunk);
            rest = rest.with(rest.tuples().subList(chunk.events.size(), left), rest.complete());
        } while (!rest.tuples().isEmpty() && chunks.size() < request.chunks());
        return chunks;
    }

    private static ReadRows renderFirst(
            int most, RowReader.Request request, RowReader.Rows rows, NumberForms forms, EventLimit limit)
            throws BackfillRefused {
        try {
            TableRenderer renderer = new TableRenderer(
                            rows.relation(),
                            rows.key().primaryKey(),
                            rows.key().deferrable(),
                            rows.types(),
                            forms,
                            new JsonBytes(limit.maxBytes()))
                    .omittingIf(limit::omitsValues);
            List<ChangeEvent> events = new ArrayList<>();
            long bytes = 0;
            for (var tuple :
                    rows.tuples().subList(0, Math.min(most, rows.tuples().size()))) {
                ChangeEvent event = renderer.read(tuple);
                bytes += event.renderedBytes();
                if (bytes > MAX_BYTES && !events.isEmpty()) {
                    break;
                }
                limit.report(event);
                events.add(event);
            }
            boolean whole = events.size() == rows.tuples().size();
            String last = events.isEmpty() ? request.cursor() : rows.cursorAt(events.size() - 1);
            String cursor = whole && !rows.end().isEmpty() ? rows.end() : last;
            return new ReadRows(rows, events, cursor, rows.complete() && whole);
        } catch (EventTooLargeException e) {
            throw new BackfillRefused(Failure.of("a row of table " + request.schema() + "." + request.table()
                            + " is larger than " + e.limitBytes() + " bytes as rendered; nothing is skipped: ")
                    .then(EventLimit.REMEDY));
        } catch (MalformedMessageException e) {
            throw new BackfillRefused(
                    "table " + request.schema() + "." + request.table() + " cannot be read: " + e.getMessage());
        }
    }

    /** First rows, at least one. */
    ReadRows first(int count) {
        return count == events.size()
                ? this
                : new ReadRows(of, events.subList(0, count), of.cursorAt(count - 1), false);
    }

    List<String> keyColumns() {
        return TableRenderer.keyColumns(
                of.relation(), of.key().primaryKey(), of.key().deferrable());
    }

    long bytes() {
        return events.stream().mapToLong(ChangeEvent::renderedBytes).sum();
    }

    /** True for the first chunk of a table without a key. */
    boolean isTruncate() {
        return !events.isEmpty() && events.get(0).action() == Action.TRUNCATE;
    }
}
