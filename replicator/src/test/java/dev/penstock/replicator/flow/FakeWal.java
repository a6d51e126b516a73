package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.pgoutput.PgOutputBytes;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** WAL of the fake Postgres, and the expected log. Built from a seed. One thread. */
final class FakeWal {

    static final int TABLES = 3;
    static final int FIRST_OID = 20_000;
    static final List<Relation.Column> COLUMNS = List.of(
            new Relation.Column("id", true, 23),
            new Relation.Column("v", false, 25),
            new Relation.Column("c", false, 25));

    static final Map<CatalogView.TypeUse, ColumnType> TYPES =
            Map.of(new CatalogView.TypeUse(1043, -1), ColumnType.builtIn(1043, "varchar", "character varying", -1));

    /** Items by their ends, from the creation of the slot on. */
    final List<Item> items = new ArrayList<>();

    /** Expected log, one line per event, with positions. */
    final List<String> expected = new ArrayList<>();

    final FakeRows rows;
    boolean slotExists;
    private final SplittableRandom random;
    private long end = 0x1000;
    private int xid = 700;
    private int row;

    /** Transaction, or a message outside of one. */
    record Item(long commitLsn, long endLsn, List<byte[]> messages) {}

    FakeWal(SplittableRandom random) {
        this.random = random;
        this.rows = new FakeRows(random.split(), TABLES, COLUMNS);
    }

    /** The type of one column changes to and fro, also within transactions. The values look the same. */
    static List<Relation.Column> columnsAt(int item, int message) {
        return List.of(
                COLUMNS.get(0),
                new Relation.Column("v", false, (item / 5 + message / 9) % 2 == 0 ? 25 : 1043),
                COLUMNS.get(2));
    }

    long end() {
        return end;
    }

    int nextXid() {
        return xid;
    }

    long commitMicros() {
        return 1_000_000L * row;
    }

    /** Commits a random item: mostly a transaction, sometimes an empty one, a single message, or unrelated WAL. */
    void commitSomething() {
        switch (random.nextInt(10)) {
            case 0 -> end += 8L * (1 + random.nextInt(1 << (random.nextInt(10) == 0 ? 22 : 8)));
            case 1 -> lonelyMessage();
            case 2, 4 -> transaction(0);
            case 3 -> transaction(1 + random.nextInt(60));
            default -> transaction(1 + random.nextInt(5));
        }
    }

    long advance() {
        long at = end;
        end += 8L * (1 + random.nextInt(20));
        return at;
    }

    /** Postgres names such a message by the end of its record, and skips it by the beginning. */
    void lonelyMessage() {
        long lsn = advance();
        byte[] content = ("m" + row++).getBytes(StandardCharsets.UTF_8);
        if (slotExists) {
            items.add(new Item(lsn, end, List.of(PgOutputBytes.logical(false, new Lsn(end), "q", content))));
            expect(
                    end - 1,
                    0,
                    "message q {\"prefix\":\"q\",\"content\":\"m" + (row - 1) + "\",\"transactional\":false}");
        }
    }

    /** The commit follows the previous record directly, as if its changes had been written before that. */
    void transaction(int changes) {
        long commitLsn = advance();
        advance();
        long endLsn = end;
        if (!slotExists) {
            return;
        }
        List<byte[]> messages = new ArrayList<>();
        messages.add(PgOutputBytes.begin(new Lsn(commitLsn), commitMicros(), xid));
        int ordinal = 0;
        int reported = expected.size();
        for (int i = 0; i < changes; i++) {
            FakeChange change = FakeChange.random(random, FIRST_OID, TABLES, row++, new Lsn(commitLsn));
            messages.add(change.message());
            for (String line : change.lines()) {
                expect(commitLsn, ordinal++, line);
            }
        }
        messages.add(PgOutputBytes.commit(new Lsn(commitLsn), new Lsn(endLsn), commitMicros()));
        items.add(new Item(commitLsn, endLsn, messages));
        rows.committed(xid++, expected.subList(reported, expected.size()));
    }

    /** Commits only a backfill's message, which is no event. */
    void mark(String content) {
        Lsn at = new Lsn(advance());
        Lsn commitLsn = new Lsn(advance());
        items.add(new Item(
                commitLsn.value(),
                end,
                List.of(
                        PgOutputBytes.begin(commitLsn, commitMicros(), xid++),
                        PgOutputBytes.logical(
                                true, at, RowReader.MARKER_PREFIX, content.getBytes(StandardCharsets.UTF_8)),
                        PgOutputBytes.commit(commitLsn, new Lsn(end), commitMicros()))));
        rows.marked(commitLsn);
    }

    private void expect(long commitLsn, int ordinal, String line) {
        expected.add("(epoch 1, " + new Lsn(commitLsn) + ", " + ordinal + ") " + line);
    }
}
