package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.BoundedTuple;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.postgres.connection.PendingFrame;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;

/**
 * Keeps the rows of tables without a key in cursors {@code WITH HOLD}. The server copies such rows to a temporary file at the commit, and
 * then needs neither a lock nor a snapshot for them. One thread, but for {@link #close}.
 */
final class HeldRows {

    private static final int FETCH_BYTES = 2 << 20;
    private static final int MAX_COPY_MILLIS = 3_600_000;

    /** Has a connection of its own, because that for other tables is cut whenever it reads too much. */
    private final PgRowReader reader;
    /** How many rows are sure to fit into {@link #FETCH_BYTES}, by the name of the cursor. */
    private final Map<String, Long> fetchSizes = new HashMap<>();

    HeldRows(PgRowReader reader) {

        this.reader = reader;
    }

    /** The name of the cursor is the {@code end} of the result. */
    Optional<RowReader.Rows> hold(RowReader.Request request, SnapshotGate.Check check)
            throws SQLException, SourceFault, BackfillRefused {
        String name = new TableName(request.schema(), request.table()).sql();
        Connection connection = reader.connection();
        int usualMillis = connection.getNetworkTimeout();
        try (Statement statement = connection.createStatement()) {
            try {
                TableTransactions.Seen seen = reader.transactions().begin(request.name(), check);
                TableLookup.DatabaseState table = seen.table();
                if (!table.keyColumns().isEmpty()) {
                    return Optional.empty();
                }
                connection.setNetworkTimeout(Runnable::run, MAX_COPY_MILLIS);
                String cursor = declare(
                        statement,
                        table.relation().columns().size(),
                        PgRowReader.rest(name, table, request)
                                + (table.rowFilter().isEmpty() ? "" : " and (" + table.rowFilter() + ")"));
                return Optional.of(new RowReader.Rows(
                        seen.snapshot(),
                        table.found().membership().terms(),
                        table.relation(),
                        table.key(),
                        table.types(),
                        table.shape(),
                        table.estimate(),
                        List.of(),
                        List.of(),
                        cursor,
                        false));
            } finally {
                statement.execute("commit");
                connection.setNetworkTimeout(Runnable::run, usualMillis);
            }
        }
    }

    private String declare(Statement statement, int columns, String select) throws SQLException {
        String cursor = SqlFaults.quoted(UUID.randomUUID().toString());
        statement.execute("set local statement_timeout = " + MAX_COPY_MILLIS);
        long bytes;
        try (ResultSet largest = statement.executeQuery(
                "select pg_catalog.max(pg_catalog.octet_length(cast(r.* as text))) from (" + select + ") r")) {
            largest.next();
            bytes = largest.getLong(1);
        }
        fetchSizes.put(cursor, Math.max(1, FETCH_BYTES / (bytes + 1)));
        statement.execute("declare " + cursor + " no scroll cursor with hold for "
                + (bytes > PendingFrame.MAX_BYTES ? withoutLargestValues(select, columns) : select));
        return cursor;
    }

    /** The driver reads a whole row into memory, so the server replaces the largest values by null, and adds an array of their sizes. */
    private static String withoutLargestValues(String select, int columns) {
        StringJoiner names = new StringJoiner(", ");
        StringJoiner sizes = new StringJoiner(", ");
        StringJoiner kept = new StringJoiner(", ");
        for (int i = 1; i <= columns; i++) {
            names.add("c" + i);
            sizes.add("pg_catalog.octet_length(pg_catalog.format('%s', c" + i + "))");
            kept.add("case when sizes[" + i + "] <= largest then c" + i + " end");
        }
        return "select " + kept + ", sizes from (" + select + ") r(" + names + "), lateral (select array[" + sizes
                + "] as sizes offset 0) s, lateral (select coalesce(pg_catalog.max(size), 0) as largest from (select size,"
                + " pg_catalog.sum(size) over (order by size) as total from pg_catalog.unnest(sizes) size) t where total <= "
                + BoundedTuple.MAX_BYTES + ") l";
    }

    RowReader.Rows fetch(RowReader.Rows held, int maxRows) throws SQLException, SourceFault {
        long wanted = Math.min(maxRows, fetchSizes.getOrDefault(held.end(), 1L));
        List<Tuple> tuples = new ArrayList<>();
        int columns = held.relation().columns().size();
        try (Statement statement = reader.connection().createStatement()) {
            try (ResultSet row = statement.executeQuery("fetch " + wanted + " from " + held.end())) {
                while (row.next()) {
                    tuples.add(
                            row.getMetaData().getColumnCount() > columns
                                    ? largeTuple(row, columns)
                                    : tuple(row, columns));
                }
            }
            if (tuples.size() < wanted) {
                statement.execute("close " + held.end());
                fetchSizes.remove(held.end());
            }
        }
        return held.with(tuples, tuples.size() < wanted);
    }

    private static Tuple tuple(ResultSet row, int columns) throws SQLException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int[] ranges = new int[2 * columns];
        for (int i = 0; i < columns; i++) {
            String text = row.getString(i + 1);
            ranges[2 * i] = bytes.size();
            if (text != null) {
                bytes.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            }
            ranges[2 * i + 1] = text == null ? -1 : bytes.size() - ranges[2 * i];
        }
        return Tuple.of(bytes.toByteArray(), ranges);
    }

    private static Tuple largeTuple(ResultSet row, int columns) throws SQLException {
        Integer[] sizes = (Integer[]) row.getArray(columns + 1).getArray();
        BoundedTuple tuple = new BoundedTuple();
        for (int i = 0; i < columns; i++) {
            String text = row.getString(i + 1);
            if (text != null) {
                tuple.add(text.getBytes(StandardCharsets.UTF_8));
            } else if (sizes[i] > 0) {
                tuple.addOmitted(sizes[i]);
            } else {
                tuple.addNull();
            }
        }
        return tuple.build();
    }

    void close() {
        reader.close();
    }
}
