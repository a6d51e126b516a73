package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.RowCursor;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.feed.Writers;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rows that the fake Postgres returns to a backfill. Their snapshot may not see the last transactions yet, though the
 * stream has sent them. Checks the resulting events in the log.
 */
final class FakeRows {

    private static final int MOST_UNSEEN = 3;
    private static final Pattern VALUES = Pattern.compile("\\{\"id\":(\\d+),\"v\":\"(\\w+)\",\"c\":\"(\\w+)\"}");
    private static final Pattern POSITION = Pattern.compile("\\(epoch \\d+, ([0-9A-F/]+), \\d+\\).*");

    /** Tables after a transaction. */
    private record Version(int xid, FakeTables tables) {}

    private final SplittableRandom random;
    private final List<Relation.Column> columns;
    private final List<Version> versions = new ArrayList<>();
    /** Tables at the commit of each mark, by its position. */
    private final Map<Lsn, FakeTables> marks = new HashMap<>();

    /** As in Postgres, a snapshot sees all that an earlier one has seen. */
    private int lastSeen;

    /** Sabotage: the snapshot claims to see all transactions. */
    boolean lies;

    /** @param tables number of tables, each with rows from before the stream began */
    FakeRows(SplittableRandom random, int tables, List<Relation.Column> columns) {
        this.random = random;
        this.columns = columns;
        FakeTables first = new FakeTables(tables);
        for (int table = 0; table < tables; table++) {
            for (int id = table; id < FakeChange.IDS; id += 2) {
                first.rows(table).put(id, FakeTables.record(String.valueOf(id), "old", "c0"));
            }
        }
        versions.add(new Version(0, first));
    }

    private FakeTables now() {
        return versions.get(versions.size() - 1).tables;
    }

    void committed(int xid, List<String> lines) {
        FakeTables next = now().copy();
        lines.forEach(next::apply);
        versions.add(new Version(xid, next));
    }

    void marked(Lsn at) {
        marks.put(at, now());
    }

    /** @param committing commits a message in a transaction of its own */
    RowReader reader(IntSupplier nextXid, Consumer<String> committing) {
        return new RowReader() {
            @Override
            public Rows read(Request request, SnapshotGate.Check check) throws SourceFault {
                return FakeRows.this.read(request, check, nextXid.getAsInt());
            }

            @Override
            public int chunksPerRead() {
                return 1 + random.nextInt(4);
            }

            @Override
            public boolean mark(Request request, String shape, List<String> contents) throws SourceFault {
                for (String content : contents) {
                    if (!commit(content)) {
                        return false;
                    }
                }
                return true;
            }

            private boolean commit(String content) throws SourceFault {
                int fate = random.nextInt(30);
                if (fate == 0) {
                    return false;
                }
                if (fate != 1) {
                    committing.accept(content);
                }
                if (fate <= 2) {
                    throw new SourceFault.Retry("connection_lost", "the fake connection broke");
                }
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private RowReader.Rows read(RowReader.Request request, SnapshotGate.Check check, int nextXid) throws SourceFault {
        if (random.nextInt(20) == 0) {
            throw new SourceFault.Retry("unreachable", "the fake server is away");
        }
        int unseen = random.nextInt(3) == 0 ? random.nextInt(Math.min(MOST_UNSEEN, versions.size())) : 0;
        int last = Math.max(lastSeen, versions.size() - 1 - unseen);
        lastSeen = last;
        Set<Long> running = new HashSet<>();
        versions.subList(last + 1, versions.size()).forEach(version -> running.add((long) version.xid));
        long xmin = running.stream().mapToLong(Long::longValue).min().orElse(nextXid);
        Snapshot snapshot = lies ? new Snapshot(nextXid, nextXid, Set.of()) : new Snapshot(xmin, nextXid, running);
        if (check.needsWriters()) {
            check.found(
                    new Writers(snapshot.running().stream().map(Long::intValue).toList(), false, "catalog"), 0);
        }
        if (check.judge(snapshot, 0).isPresent()) {
            throw new SourceFault.Retry(SnapshotGate.CLOSED, "waits for a transaction");
        }
        NavigableMap<Integer, String> rows =
                new TreeMap<>(versions.get(last).tables.rows(numberOf(request.table())));
        rows.keySet().removeIf(id -> !isRequested(id, request));
        List<Tuple> tuples = rows.values().stream()
                .limit(Math.min(request.maxRows(), 1 + random.nextInt(6)))
                .map(FakeRows::tuple)
                .toList();
        return new RowReader.Rows(
                snapshot,
                1,
                new Relation(
                        FakeWal.FIRST_OID + Integer.parseInt(request.table().substring(1)),
                        request.schema(),
                        request.table(),
                        Relation.Identity.DEFAULT,
                        columns),
                new KeyFacts(List.of("id"), false),
                Map.of(),
                "",
                rows.size(),
                List.of(0),
                tuples,
                "",
                tuples.size() == rows.size());
    }

    private static boolean isRequested(int id, RowReader.Request request) {
        boolean isLookup = !request.keys().isEmpty();
        if (isLookup && !request.keys().contains(Map.of("id", String.valueOf(id)))) {
            return false;
        }
        return request.cursor().isEmpty()
                || isLookup
                        == (id
                                <= Integer.parseInt(RowCursor.parse(request.cursor())
                                        .values()
                                        .get(0)));
    }

    private static int numberOf(String table) {
        return Integer.parseInt(table.substring(1));
    }

    private static Tuple tuple(String row) {
        Matcher values = VALUES.matcher(row);
        if (!values.matches()) {
            throw new IllegalStateException("expected a row, but got " + row);
        }
        StringBuilder text = new StringBuilder();
        int[] ranges = new int[2 * values.groupCount()];
        for (int i = 0; i < values.groupCount(); i++) {
            ranges[2 * i] = text.length();
            ranges[2 * i + 1] = values.group(i + 1).length();
            text.append(values.group(i + 1));
        }
        return Tuple.of(text.toString().getBytes(StandardCharsets.UTF_8), ranges);
    }

    // ---- checks of the log ----

    /**
     * Checks rows that the log has received: they follow all commits before their mark, precede the others, and are as
     * of that place.
     *
     * @param log expected log, which gets the rows
     * @param at position of the rows in the log
     */
    void reported(List<String> log, int at, List<String> rows) {
        Lsn mark = positionOf(rows.get(0));
        FakeTables tables = marks.get(mark);
        boolean isBehind = at == 0 || mark.isAfter(positionOf(log.get(at - 1)));
        boolean isBefore = at == log.size() || positionOf(log.get(at)).isAfter(mark);
        if (tables == null || !isBehind || !isBefore) {
            throw new AssertionError(
                    "rows were read into the stream at " + at + ", which is not their position: " + rows);
        }
        for (String row : rows) {
            FakeTables said = new FakeTables(tables.count());
            said.apply(row);
            for (int table = 0; table < said.count(); table++) {
                if (!tables.rows(table).entrySet().containsAll(said.rows(table).entrySet())) {
                    throw new AssertionError("a row is not in its latest state: " + row);
                }
            }
        }
        log.addAll(at, rows);
    }

    private static Lsn positionOf(String line) {
        Matcher position = POSITION.matcher(line);
        if (!position.matches()) {
            throw new IllegalStateException("expected an event's line, but got " + line);
        }
        return Lsn.parse(position.group(1));
    }

    /** Checks that the log alone rebuilds the table, since all of it was read into the stream. */
    void requireComplete(List<String> log, String table) {
        FakeTables reported = new FakeTables(now().count());
        log.forEach(reported::apply);
        int number = numberOf(table);
        if (!reported.rows(number).equals(now().rows(number))) {
            throw new AssertionError("table " + table + " was read into the stream, but is " + now().rows(number)
                    + ", and the stream says " + reported.rows(number));
        }
    }
}
