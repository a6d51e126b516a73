package dev.penstock.sinks.types.postgres.tables;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Restore;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.spi.Bookmarks;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores at the destination how far a sink has written the log, in the transaction that writes the events. That is {@code settled_below}
 * in {@code penstock_sinks}. The table {@code penstock_sink_batches} lists single offsets where one number does not tell: those of redriven
 * dead letters, and those that version 0.2.0 has written out of order.
 *
 * <p>The sink's row in {@code penstock_sinks} has the highest term and generation. Each transaction locks it first, so the
 * transactions of a sink take turns, and those of a former leader or from before a seek are refused. A sink that is created
 * again may be in a new cluster with lower terms, so a group that the row does not list yet always takes over.
 *
 * <p>A restored cluster has a row of its own, whose stream ends with its history. It thus fences no other cluster, and can read what
 * the lost one has written.
 */
public final class Position {

    public static final String SINKS_TABLE = "penstock_sinks";

    private static final String SINKS = """
            sink text, stream text, term bigint not null, generation bigint not null, settled_below bigint not null,
            groups text[] not null, written_at timestamptz not null, primary key (sink, stream)""";

    private static final String BATCHES = """
            sink text, of_group text, generation bigint, first_offset bigint not null, last_offset bigint,
            offsets bigint[] not null, keep_until timestamptz, primary key (sink, of_group, generation, last_offset)""";

    private static final String LOCK = """
             as p values (?, ?, ?, ?, 0, array[cast(? as text)], pg_catalog.now())
            on conflict (sink, stream) do update set term = excluded.term
            where p.term <= excluded.term and p.generation <= excluded.generation or not p.groups @> excluded.groups
            returning groups[1] as of_group, generation, settled_below
            """;

    private static final String STORE = """
             set generation = ?, settled_below = ?, written_at = pg_catalog.clock_timestamp(),
              groups = cast(? as text) || (pg_catalog.array_remove(groups, cast(? as text)))[1 : 9]
            where sink = ? and stream = ?
            """;

    /** Follows the stream in the group of a row whose last offset is the highest that was written before a seek. */
    private static final String BEFORE_SEEK = "/before-seek";

    private record Stored(String group, long generation, long settledBelow) {}

    /** Ends the group of a row with the offset of a refused event. Such an event can be settled without being written. */
    private static final String REFUSED = "/refused";

    /** Ends the group of a row whose last offset is the stamp of the last repair. */
    private static final String REPAIRED = "/repaired";

    /** Begins the sink of a row whose group is the signature of a target. No name of a sink has a slash. */
    private static final String SIGNED = "target/";

    private static final String EXISTS = "select from pg_catalog.pg_tables where schemaname = ? and tablename = ?";

    /** A former leader that is frozen in the middle of a transaction would keep its locks. */
    private static final String END_FORMER_SESSIONS = """
            select pg_catalog.pg_terminate_backend(pid) from pg_catalog.pg_stat_activity
            where datname = pg_catalog.current_database() and usename = current_user
              and pid <> pg_catalog.pg_backend_pid()
              and pg_catalog.starts_with(application_name, ?) and application_name <= ? collate "C"
            """;

    private final Session session;
    private final String sink;
    private final long term;
    private final TableName sinks;
    private final TableName batches;

    /** What the last transaction has stored, unless something was rolled back since. */
    private @Nullable Stored lastStored;

    private boolean tookOver;
    private long settledBelow;
    /** False if the next three values must be read again. */
    private boolean hasMarks;

    private long listedBelow;
    private long replaysBelow;
    private long replaysUntilMicros;

    public Position(Session session, PostgresSettings settings, long term) {
        this.session = session;
        this.sink = settings.name();
        this.term = term;
        this.sinks = new TableName(settings.ownSchema(), SINKS_TABLE);
        this.batches = new TableName(settings.ownSchema(), "penstock_sink_batches");
    }

    public List<TableName> tables() {
        return List.of(sinks, batches);
    }

    /** Creates the tables if they are missing, and makes sure that the role may use them. */
    public void prepare() throws SQLException {
        for (TableName table : tables()) {
            if (!session.hasRows(EXISTS, table.schema(), table.table())) {
                new TableDefinitions(session).create(table, table.equals(sinks) ? SINKS : BATCHES);
            }
            session.later("insert into " + table.sql() + " select * from " + table.sql() + " where false");
        }
        session.later("update " + sinks.sql() + " set term = term where false");
        session.later("delete from " + batches.sql() + " where false");
    }

    /** Locks the position and reads it, as the first step of a transaction. */
    public void lock(SinkBatch batch) throws SQLException, NotWritten {
        String group = batch.origin().group();
        announce(batch.origin().stream());
        Stored stored = lockRow(batch);
        boolean continues = stored.group.equals(group) && stored.generation == batch.generation();
        settledBelow = continues ? stored.settledBelow : 0;
        Outcome resumed = batch.tables().resumesAt(settledBelow);
        if (!resumed.isAccepted()) {
            throw new NotWritten(resumed);
        }
        if (!continues) {
            session.later(
                    "insert into " + batches.sql() + " values (?, ?, 0, 0, ?, '{}') on conflict do nothing",
                    sink,
                    stream(batch) + BEFORE_SEEK,
                    Math.max(stored.settledBelow, endOfListed(stored.group)) - 1);
        }
        if (!hasMarks || !continues || listedBelow > 0 || settledBelow == 0) {
            readMarks(batch);
        }
    }

    private Stored lockRow(SinkBatch batch) throws SQLException, NotWritten {
        String lock = "insert into " + sinks.sql() + LOCK;
        String group = batch.origin().group();
        long generation = batch.generation();
        Stored last = lastStored;
        if (last != null
                && last.group.equals(group)
                && last.generation == generation
                && session.assumes(
                        lock,
                        "pg_catalog.bool_and((of_group, generation, settled_below) = (?, ?, ?))",
                        sink,
                        stream(batch),
                        term,
                        generation,
                        group,
                        group,
                        generation,
                        last.settledBelow)) {
            return last;
        }
        return session
                .query(
                        lock,
                        row -> new Stored(row.getString(1), row.getLong(2), row.getLong(3)),
                        sink,
                        stream(batch),
                        term,
                        generation,
                        group)
                .stream()
                .findFirst()
                .orElseThrow(() -> new NotWritten(Outcome.unavailable(Failure.of(
                        "a later leader has written to the destination, or the sink has written there after a seek"))));
    }

    public void rolledBack() {
        lastStored = null;
    }

    public Bookmarks.Stored bookmarks(SinkBatch of) throws SQLException {
        if (!session.hasRows(EXISTS, sinks.schema(), sinks.table())) {
            return new Bookmarks.Stored(0, 0);
        }
        long next = session.query(
                        "select coalesce(pg_catalog.max(settled_below), 0) from " + sinks.sql()
                                + " where sink = ? and stream = ? and groups[1] = ? and generation = ?",
                        row -> row.getLong(1),
                        sink,
                        stream(of),
                        of.origin().group(),
                        of.generation())
                .get(0);
        return new Bookmarks.Stored(next, Math.max(0, endOfListed(of.origin().group() + REPAIRED) - 1));
    }

    public void stamp(SinkBatch of, long stamp) throws SQLException {
        prepare();
        String group = of.origin().group() + REPAIRED;
        session.later(
                "delete from " + batches.sql() + " where sink = ? and of_group = ? and last_offset < ?",
                sink,
                group,
                stamp);
        session.later(
                "insert into " + batches.sql() + " values (?, ?, 0, 0, ?, '{}') on conflict do nothing",
                sink,
                group,
                stamp);
    }

    public String signature(String target) throws SQLException {
        return session.hasRows(EXISTS, batches.schema(), batches.table())
                ? session.query(
                                "select coalesce(pg_catalog.max(of_group), '') from " + batches.sql()
                                        + " where sink = ?",
                                row -> row.getString(1),
                                SIGNED + target)
                        .get(0)
                : "";
    }

    public void sign(String target, String signature) throws SQLException {
        prepare();
        session.later("delete from " + batches.sql() + " where sink = ?", SIGNED + target);
        session.later(
                "insert into " + batches.sql() + " values (?, ?, 0, 0, 0, '{}') on conflict do nothing",
                SIGNED + target,
                signature);
    }

    private void readMarks(SinkBatch batch) throws SQLException {
        listedBelow = endOfListed(batch.origin().group());
        replaysBelow = endOfListed(stream(batch) + BEFORE_SEEK);
        Optional<Restore> restore = batch.origin().restore();
        replaysUntilMicros = restore.isEmpty()
                ? Long.MIN_VALUE
                : ofOthers(batch, restore.get(), new long[0]).stream()
                        .mapToLong(OtherPosition::lastCommitMicros)
                        .max()
                        .orElse(Long.MIN_VALUE);
        hasMarks = true;
    }

    private long endOfListed(String group) throws SQLException {
        return session.query(
                        "select coalesce(pg_catalog.max(last_offset) + 1, 0) from " + batches.sql()
                                + " where sink = ? and of_group = ?",
                        row -> row.getLong(1),
                        sink,
                        group)
                .get(0);
    }

    /** Returns those of the events that are not written yet. */
    public List<SinkEvent> unwritten(SinkBatch batch, List<SinkEvent> events) throws SQLException {
        boolean redriven = batch.sequence().redriven();
        Set<Long> listed = redriven || events.get(0).offset() < listedBelow
                ? stored(batch, batch.origin().group(), offsets(events))
                : Set.of();
        return events.stream()
                .filter(event -> (redriven || event.offset() >= settledBelow) && !listed.contains(event.offset()))
                .toList();
    }

    /** Returns whether the sink had passed this event before a seek, or before it was created again. */
    public boolean wasPassed(SinkEvent event) {
        return event.offset() < replaysBelow;
    }

    /** Returns whether the copy may have later events than this one, which a lost cluster may have written too. */
    public boolean isReplay(SinkEvent event) {
        return wasPassed(event) || (event.action() != Action.READ && event.commitMicros() <= replaysUntilMicros);
    }

    /** Returns whether this is the last event of a replay, or a later one. */
    public boolean endsReplay(SinkEvent event) {
        // A gap or a message can have the time at which it was read, which says nothing about the commits after it.
        boolean mayBeReadLate = event.action() == Action.MESSAGE || event.action() == Action.GAP;
        boolean isLater =
                mayBeReadLate ? replaysUntilMicros == Long.MIN_VALUE : event.commitMicros() > replaysUntilMicros;
        return event.offset() + 1 >= replaysBelow && isLater;
    }

    private static long[] offsets(List<SinkEvent> events) {
        return events.stream().mapToLong(SinkEvent::offset).toArray();
    }

    /** Returns the name under which this cluster stores its rows. */
    public static String stream(SinkBatch batch) {
        return batch.origin()
                .restore()
                .map(restore -> stream(batch, restore.history()))
                .orElse(batch.origin().stream());
    }

    private static String stream(SinkBatch batch, UUID history) {
        return batch.origin().stream() + "/" + history;
    }

    private Set<Long> stored(SinkBatch batch, String group, long[] offsets) throws SQLException {
        LongSummaryStatistics range = Arrays.stream(offsets).summaryStatistics();
        return Set.copyOf(session.query(
                "select pg_catalog.unnest(offsets) from " + batches.sql()
                        + " where sink = ? and of_group = ? and generation = ? and last_offset >= ? and first_offset <= ?"
                        + " intersect select pg_catalog.unnest(cast(? as bigint[]))",
                row -> row.getLong(1),
                sink,
                group,
                batch.generation(),
                range.getMin(),
                range.getMax(),
                offsets));
    }

    /** Returns the positions that other clusters have stored for this sink, as far as they concern these offsets. */
    public List<OtherPosition> ofOthers(SinkBatch batch, Restore restore, long[] offsets) throws SQLException {
        Set<String> ancestors = new HashSet<>(Set.of(batch.origin().stream()));
        restore.ancestors().forEach(history -> ancestors.add(stream(batch, history)));
        return session.query(
                "select stream, generation, settled_below, groups[1], written_at from " + sinks.sql()
                        + " where sink = ? and pg_catalog.starts_with(stream, ?) and stream <> ?",
                row -> new OtherPosition(
                        ancestors.contains(row.getString(1)) && row.getLong(2) == batch.generation(),
                        row.getLong(3),
                        stored(batch, row.getString(4), offsets),
                        stored(batch, row.getString(4) + REFUSED, offsets),
                        row.getTimestamp(5).toInstant()),
                sink,
                batch.origin().stream(),
                stream(batch, restore.history()));
    }

    /** Notes a refused event for a restored cluster. The note is kept for longer than backups usually are. */
    public void storeRefusal(SinkBatch batch, long offset) throws SQLException {
        String group = batch.origin().group() + REFUSED;
        // Only the oldest notes are looked at, however many there are.
        session.later(
                "delete from " + batches.sql() + " where ctid = any (array(select ctid from " + batches.sql()
                        + " where sink = ? and of_group = ? order by generation, last_offset limit 10)) and keep_until < pg_catalog.now()",
                sink,
                group);
        session.later(
                "insert into " + batches.sql()
                        + " values (?, ?, ?, ?, ?, ?, pg_catalog.now() + interval '1 year') on conflict do nothing",
                sink,
                group,
                batch.generation(),
                offset,
                offset,
                new long[] {offset});
    }

    /** Puts the sink and the term into the name of the session, where the next leader finds them. */
    private void announce(String stream) throws SQLException {
        UUID id = UUID.nameUUIDFromBytes((sink + "/" + stream).getBytes(StandardCharsets.UTF_8));
        String prefix = String.format(Locale.ROOT, "penstock sink %016x term ", id.getLeastSignificantBits());
        String name = prefix + String.format(Locale.ROOT, "%019d", term);
        session.later("select pg_catalog.set_config('application_name', ?, true)", name);
        if (!tookOver) {
            session.query(END_FORMER_SESSIONS, row -> true, prefix, name);
            tookOver = true;
        }
    }

    /** Lists the offsets of redriven events. Nothing tells when one is settled, so it is kept for a week. */
    public void list(SinkBatch batch, List<SinkEvent> events) throws SQLException {
        if (events.isEmpty() || !batch.sequence().redriven()) {
            return;
        }
        long[] offsets = offsets(events);
        LongSummaryStatistics range = Arrays.stream(offsets).summaryStatistics();
        session.later(
                "insert into " + batches.sql() + " values (?, ?, ?, ?, ?, ?, pg_catalog.now() + interval '7 days')",
                sink,
                batch.origin().group(),
                batch.generation(),
                range.getMin(),
                range.getMax(),
                offsets);
        hasMarks = false;
    }

    /** Moves the position past an event, and forgets the listed offsets that cannot come again. */
    public void store(SinkBatch batch, SinkEvent last) throws SQLException {
        String group = batch.origin().group();
        long next = batch.sequence().redriven() ? settledBelow : Math.max(settledBelow, last.offset() + 1);
        session.later("update " + sinks.sql() + STORE, batch.generation(), next, group, group, sink, stream(batch));
        lastStored = new Stored(group, batch.generation(), next);
        if (listedBelow > 0) {
            session.later(
                    "delete from " + batches.sql()
                            + " where sink = ? and of_group = ? and (generation, last_offset) < (?, ?)"
                            + " and (keep_until is null or keep_until < pg_catalog.now())",
                    sink,
                    group,
                    batch.generation(),
                    batch.lowWatermark());
        }
    }
}
