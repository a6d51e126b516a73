package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Re-selects unchanged TOAST values, which Postgres does not send:
 * docs/internals/decisions.md#a-source-reads-unchanged-values. It blocks for its queries. One thread, one connection.
 */
public final class UnchangedToastFetcher {

    /** A query serves the changes among this many following messages. */
    private static final int SPAN = 4_096;

    private static final int MOST_ROWS = 2_048;

    /** The limit of the values that wait for their changes. A query may take a quarter of what is left, and one row more. */
    private static final long MAX_BYTES = 32 << 20;

    /** The limit of the keys in all histories, which take about 100 bytes each. Each table may have a {@link #SPAN} of them anyway. */
    private static final int MOST_KEYS = 200_000;

    private static final String UNSEEN = "a commit has waited for a synchronous standby, so that no query saw its rows";

    private final boolean isOn;
    private final SourceSession session;
    private final ReadAhead ahead;
    private final TableVersions versions;
    private final int maxEventBytes;
    private final VisibleCommits commits;
    private final ReadFailures failures = new ReadFailures();

    /** What was read for following changes, by their new row. */
    private final IdentityHashMap<Tuple, Found> read = new IdentityHashMap<>();

    private long readBytes;

    /** By oid, for the tables whose last query was cut off because of its size. */
    private final Map<Integer, Integer> rowsPerQuery = new HashMap<>();

    /** By oid, the announced columns that nobody can miss, because they are dropped or excluded by now. */
    private final Map<Integer, Set<Integer>> retired = new HashMap<>();

    /** By oid. */
    private final Map<Integer, KeyHistory> histories = new HashMap<>();

    /** What was found for the present change, while the stream has not reached its writers. */
    private @Nullable ReselectedRows unproven;

    public UnchangedToastFetcher(
            boolean isOn, SourceSession session, ReadAhead ahead, TableVersions versions, int maxEventBytes) {
        this.isOn = isOn;
        this.session = session;
        this.ahead = ahead;
        this.versions = versions;
        this.maxEventBytes = maxEventBytes;
        this.commits = new VisibleCommits(session);
    }

    /** Returns whether the change cannot be completed yet, because queries do not see its transaction, or its {@link #read} goes on. */
    public boolean mustWait(RowChange change, int xid, long nowNanos) throws SourceFault {
        if (unproven != null) {
            return !prove(unproven);
        }
        return isOn && change.lacksValues() && !read.containsKey(change.newRow()) && commits.mustWait(xid, nowNanos);
    }

    /** Reads what an event lacks. Returns false if the caller has to begin again with {@link #mustWait}. */
    public boolean read(ChangeEvent event, TableRenderer table, RowChange change) throws SourceFault {
        if (!isOn || event.unchanged().length == 0 || read.containsKey(change.newRow())) {
            return true;
        }
        Snapshot seen = commits.seeing(event.xid()).orElse(null);
        if (seen != null && !failures.isPaused(change.relation(), System.nanoTime())) {
            unproven = query(table, change, event.xid(), seen);
        }
        return unproven == null || prove(unproven);
    }

    private boolean prove(ReselectedRows rows) throws SourceFault {
        if (rows.lookAhead(ahead, session)) {
            return false;
        }
        unproven = null;
        rows.assign((one, found) -> {
            Found earlier = read.put(one.newRow(), found);
            readBytes += found.bytes() - (earlier == null ? 0 : earlier.bytes());
        });
        return true;
    }

    /** Returns the event of a change with those of its missing values that were read and that fit. It names the others. */
    public ChangeEvent completed(ChangeEvent event, TableRenderer table, RowChange change)
            throws MalformedMessageException {
        if (!isOn || event.unchanged().length == 0) {
            return event;
        }
        Found found = Optional.ofNullable(read.remove(change.newRow())).orElse(Found.NOTHING);
        readBytes -= found.bytes();
        Map<Integer, byte[]> values = new HashMap<>(found.values());
        values.keySet().removeIf(column -> !change.lacks(column));
        ChangeEvent whole = fitted(event, table, change, values);
        Set<Integer> unwanted = retired.getOrDefault(change.relation(), Set.of());
        ChangeEvent marked = whole.withMetadata(UnreadValues.written(IntStream.range(0, change.columnCount())
                .filter(i -> change.lacks(i) && !values.containsKey(i) && !unwanted.contains(i))
                .mapToObj(i -> table.relation().columns().get(i).name())
                .toList()));
        return marked.renderedBytes() > maxEventBytes ? whole : marked;
    }

    /** Removes the largest values until the event has room for the others. */
    private ChangeEvent fitted(ChangeEvent event, TableRenderer table, RowChange change, Map<Integer, byte[]> values)
            throws MalformedMessageException {
        while (!values.isEmpty()) {
            Optional<ChangeEvent> whole = rendered(event, table, change.with(values));
            if (whole.isPresent()) {
                return whole.get();
            }
            values.remove(Collections.max(values.entrySet(), Comparator.comparingInt(one -> one.getValue().length))
                    .getKey());
        }
        return event;
    }

    /** Returns nothing if it is too large. A value that was read never makes an event lose another one, or stop the source. */
    private Optional<ChangeEvent> rendered(ChangeEvent event, TableRenderer table, RowChange whole)
            throws MalformedMessageException {
        try {
            return Optional.of(table.change(event.position(), event.commitMicros(), whole)
                            .withUnchanged(event.unchanged()))
                    .filter(one ->
                            one.renderedBytes() <= maxEventBytes && one.changes().length == event.changes().length);
        } catch (EventTooLargeException e) {
            return Optional.empty();
        }
    }

    private @Nullable ReselectedRows query(TableRenderer table, RowChange change, int xid, Snapshot seen)
            throws SourceFault {
        Relation relation = table.relation();
        int maxRows = rowsPerQuery.getOrDefault(relation.oid(), MOST_ROWS);
        ReselectBatch lacking = new ReselectBatch(relation, table.identity(), change, ahead.place());
        lacking.addFrom(ahead.next(SPAN), seen, maxRows);
        ValueRequest request = new ValueRequest(
                relation.oid(),
                columns(relation),
                table.identity(),
                lacking.rows(),
                Math.max(0, MAX_BYTES - readBytes) / 4,
                failures.waitsForLock(System.nanoTime()));
        ValueRequest.Result result =
                ask(TableName.text(relation.schema(), relation.name()), request).orElse(null);
        if (result == null) {
            return null;
        }
        retired.computeIfAbsent(relation.oid(), _ -> new HashSet<>()).addAll(result.retired());
        if (result.rows().size() < request.rows().size()) {
            rowsPerQuery.put(relation.oid(), result.rows().size());
        } else if (result.rows().size() == maxRows) {
            rowsPerQuery.put(relation.oid(), Math.min(MOST_ROWS, 2 * maxRows));
        }
        KeyHistory history = history(relation, table.identity(), xid);
        int allKeys = histories.values().stream().mapToInt(KeyHistory::keys).sum();
        return new ReselectedRows(lacking, result, history, Math.max(SPAN, MOST_KEYS - allKeys + history.keys()));
    }

    private KeyHistory history(Relation relation, List<Integer> key, int xid) {
        long place = ahead.place();
        histories.values().removeIf(one -> one.nextPlace() <= place);
        histories.values().forEach(one -> one.forgetBefore(place));
        KeyHistory history = histories.get(relation.oid());
        if (history == null || !history.isOf(relation, key)) {
            history = new KeyHistory(relation, key, place, xid);
            histories.put(relation.oid(), history);
        }
        return history;
    }

    private List<ValueRequest.Column> columns(Relation relation) {
        List<List<Integer>> numbers = versions.attributesOf(relation);
        return IntStream.range(0, relation.columns().size())
                .mapToObj(i -> new ValueRequest.Column(
                        relation.columns().get(i), i < numbers.size() ? numbers.get(i) : List.of()))
                .toList();
    }

    private Optional<ValueRequest.Result> ask(String table, ValueRequest request) throws SourceFault {
        long begunNanos = System.nanoTime();
        try {
            ValueRequest.Result result = session.values(request);
            failures.ended(request.oid());
            return Optional.of(result);
        } catch (ValueRequest.Unreadable e) {
            long nowNanos = System.nanoTime();
            failures.failed(table, request, e, nowNanos - begunNanos, nowNanos);
            return Optional.empty();
        }
    }

    /** Notes an announcement. The changes of a table with the full identity need no query. */
    public void announced(Relation relation) {
        retired.remove(relation.oid());
        if (relation.identity() == Relation.Identity.FULL) {
            failures.ended(relation.oid());
        }
    }

    /** Tries again one of the tables that could not be read. */
    public void step() throws SourceFault {
        ReadFailures.Failed failed = failures.dueTrial(System.nanoTime()).orElse(null);
        if (failed != null) {
            ask(failed.table(), failed.trial());
        }
    }

    public long restNanos(long nowNanos) {
        return unproven == null ? commits.restNanos(nowNanos) : 0;
    }

    /** Returns why events lack values at present. */
    public List<String> causes(long nowNanos) {
        return commits.hasGivenUp(nowNanos)
                ? Stream.concat(Stream.of(UNSEEN), failures.causes().stream()).toList()
                : failures.causes();
    }
}
