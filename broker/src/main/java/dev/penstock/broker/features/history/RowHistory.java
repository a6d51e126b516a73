package dev.penstock.broker.features.history;

import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One page of the history of a row, newest first.
 *
 * @param keyColumns empty if the scan has met no row of the table
 * @param revised the differences of updates on earlier pages, whose previous versions this scan has found
 * @param similarKeys the JSON of other keys that the person may have meant
 * @param next the cursor of the next page; empty at the oldest event
 */
public record RowHistory(
        TableName table,
        List<String> keyColumns,
        List<Version> versions,
        List<Differences.OfUpdate> revised,
        List<byte[]> similarKeys,
        Optional<String> next,
        StreamScan.Range scanned) {

    /** @param previousKey its JSON, if the event has changed the key */
    public record Version(byte[] event, Optional<byte[]> previousKey, Optional<Differences.OfUpdate> differences) {}

    /** The table and the key are as a person types them. */
    public record Query(String table, String key, Optional<String> cursor, int limit) {}

    /** Blocks on the store. Throws {@link HttpFailure} if the table is unknown, or the key does not fit it. */
    public static RowHistory read(StreamScan scan, Query query) {
        TableLookup tables = TableLookup.of(scan);
        TableName table = tables.find(query.table());
        HistoryCursor cursor = query.cursor().map(HistoryCursor::parse).orElse(HistoryCursor.START);
        while (true) {
            RowSearch search = new RowSearch(scan, table, new TypedKey(query.key()), cursor, query.limit());
            Optional<HistoryCursor> again = search.run();
            if (again.isEmpty()) {
                if (query.cursor().isEmpty() && !search.sawTable()) {
                    tables.requirePublished(table);
                }
                requireFittingKey(table, search, cursor);
                return page(scan, table, search, cursor);
            }
            cursor = again.get();
            if (scan.isSpent()) {
                long at = Math.min(cursor.before(), scan.stream().end());
                return new RowHistory(
                        table,
                        keyColumns(search),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(cursor.text()),
                        scan.range(at, at, false));
            }
        }
    }

    private static List<String> keyColumns(RowSearch search) {
        return search.keyColumns().stream().findFirst().orElse(List.of());
    }

    private static void requireFittingKey(TableName table, RowSearch search, HistoryCursor cursor) {
        List<List<String>> met = search.keyColumns();
        if (!cursor.fresh()
                || met.isEmpty()
                || met.stream().anyMatch(columns -> search.keys().typed(columns).isPresent())) {
            return;
        }
        List<String> columns = met.get(0);
        throw HttpFailure.invalid(
                columns.isEmpty()
                        ? "the table " + table.text()
                                + " has no primary key, so its rows have no history; search its events with an expression instead"
                        : "expected a value for each of the " + columns.size() + " key columns of " + table.text()
                                + ", as in "
                                + columns.stream().map(column -> column + "=…").collect(Collectors.joining(",")));
    }

    /** Compares the updates that earlier pages have left open, as many as a page has room for. */
    private static List<Differences.OfUpdate> revised(StreamScan scan, HistoryCursor from, Differences differences) {
        List<Differences.OfUpdate> revised = new ArrayList<>();
        long bytes = 0;
        for (long offset : from.uncompared()) {
            if (offset >= scan.stream().earliest()
                    && offset < scan.stream().end()
                    && bytes <= ResponseMemory.MAX_EVENT_BYTES) {
                RowChange change = RowSearch.changeAt(scan, offset);
                bytes += change.bytes();
                differences
                        .next(change, true)
                        .filter(update -> update.basis() != Differences.Basis.NOTHING)
                        .ifPresent(revised::add);
            }
        }
        return revised;
    }

    private static RowHistory page(StreamScan scan, TableName table, RowSearch search, HistoryCursor from) {
        Differences differences = new Differences();
        search.beyondPage().ifPresent(hit -> differences.next(hit.change(), hit.byIdentity()));
        List<Version> versions = new ArrayList<>();
        for (int i = search.hits().size() - 1; i >= 0; i--) {
            RowSearch.Hit hit = search.hits().get(i);
            versions.add(
                    0,
                    new Version(
                            hit.json(),
                            hit.change().previousKey().map(Json::objectOf),
                            differences.next(hit.change(), hit.byIdentity())));
        }
        long earliest = scan.stream().earliest();
        long to =
                Math.max(search.before(), Math.min(from.before(), scan.stream().end()));
        List<Differences.OfUpdate> revised = revised(scan, from, differences);
        List<Long> uncompared = differences.uncompared().stream()
                .filter(offset -> offset >= search.before())
                .limit(HistoryCursor.MAX_ITEMS)
                .toList();
        boolean complete = search.before() <= earliest;
        HistoryCursor next = new HistoryCursor(
                search.before(),
                search.keys().followed(),
                uncompared,
                from.fresh() && versions.isEmpty(),
                from.comparesAll());
        return new RowHistory(
                table,
                keyColumns(search),
                versions,
                revised,
                List.copyOf(search.similarKeys()),
                complete ? Optional.empty() : Optional.of(next.text()),
                scan.range(search.before(), to, complete));
    }
}
