package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.pgoutput.PgOutputMessage.Begin;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.replicator.toast.ReselectBatch.Match;
import dev.penstock.storage.json.LaterChange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Re-selects unchanged TOAST values, which Postgres does not send: docs/internals/decisions.md#a-source-reads-unchanged-values. A value that
 * it gives is the one that the row had at the change. It blocks for its queries. One thread, one connection.
 */
public final class UnchangedToastFetcher {
    /** A query serves the changes among this many following messages. */
    private static final int SPAN = 4_096;

    private static final int MOST_ROWS = 2_048;

    /** The limit of the values that wait for their changes. A query may take a quarter of what is left, and one row more. */
    private static final long MAX_BYTES = 32 << 20;

    private static final String UNSEEN = "a commit has waited for a synchronous standby, so that no query saw its rows";

    private final boolean isOn;
    private final SourceSession session;
    private final ReadAhead ahead;
    private final VisibleCommits commits;
    private final KeyHistory history = new KeyHistory(this::keyOf);
    private final ReadFailures failures = new ReadFailures();
    private final RowBudgets budgets = new RowBudgets();
    private final HotTables hotTables = new HotTables();

    /** What was read for following changes, by their places. */
    private final NavigableMap<Long, Match> matches = new TreeMap<>();

    private long heldBytes;

    /** By oid, for the tables whose last query was cut off because of its size. */
    private final Map<Integer, Integer> rowsPerQuery = new HashMap<>();

    /** By oid, the announced columns that nobody can miss, because they are dropped or no longer published. */
    private final Map<Integer, Set<Integer>> retired = new HashMap<>();

    /** By oid, the columns by which the budgets know the rows of a table. */
    private final Map<Integer, List<Integer>> budgetKeys = new HashMap<>();

    /** What was found for the present change, while the stream has not reached its writers. */
    private @Nullable ReselectedRows unproven;

    public UnchangedToastFetcher(boolean isOn, SourceSession session, ReadAhead ahead) {
        this.isOn = isOn;
        this.session = session;
        this.ahead = ahead;
        this.commits = new VisibleCommits(session);
        ahead.onChange(this::forgetReplacedSizes);
    }

    /** A value that a change sends may be far smaller than the one that was read last. */
    private void forgetReplacedSizes(RowChange change) {
        List<Integer> key = budgets.isEmpty() ? null : budgetKeys.get(change.relation());
        if (key != null) {
            budgets.forgetSizes(
                    RowKeys.hash(change.relation(), RowKeys.after(change, key)),
                    column -> column >= change.columnCount() || !change.lacks(column));
        }
    }

    /**
     * Returns the values that the present message lacks. It returns nothing if the stream has to wait, because queries do not see the
     * transaction yet or the look-ahead goes on. The caller then asks again for the same change after {@link #restNanos}.
     */
    public Optional<ToastValues> complete(ToastTable announced, RowChange change, Begin transaction, long nowNanos)
            throws SourceFault {
        if (!isOn || !announced.has(change)) {
            return Optional.of(ToastValues.NONE);
        }
        ToastTable table = announced.without(retiredOf(announced));
        LackingChange present = LackingChange.of(table, change, ahead.place(), transaction);
        if (unproven == null && !present.columns().isEmpty()) {
            history.advanceTo(table, present);
            if (!matches.containsKey(present.place()) && needsQuery(table, present)) {
                if (commits.mustWait(transaction.xid(), nowNanos)) {
                    return Optional.empty();
                }
                unproven = query(table, present);
            }
        }
        commits.endWait();
        return unproven == null || prove(unproven) ? Optional.of(valuesOf(table, present, nowNanos)) : Optional.empty();
    }

    private Set<Integer> retiredOf(ToastTable table) {
        return retired.getOrDefault(table.relation().oid(), Set.of());
    }

    /** The announcement flags the key, unless the table is a root with the identity FULL or with none. */
    private List<Integer> keyOf(Relation relation) throws SourceFault {
        List<Integer> flagged = TableRenderer.identity(relation, List.of(), false);
        if (!flagged.isEmpty()) {
            return flagged;
        }
        return session.keys(relation)
                .map(key -> TableRenderer.identity(relation, key.primaryKey(), key.deferrable()))
                .orElse(List.of());
    }

    /** The messages that have arrived may already tell that a query is of no use. */
    private boolean needsQuery(ToastTable table, LackingChange present) throws SourceFault {
        ahead.holdArrived(SPAN);
        if (history.hasRoom()) {
            ahead.show(history.nextPlace(), this::passWhileRoom, 0);
        }
        return !history.unendedOf(table, present).isEmpty()
                && isAffordable(table, present, budgets.knownBytes(present));
    }

    private boolean passWhileRoom(Held message) throws SourceFault {
        history.pass(message);
        return history.hasRoom();
    }

    /** If the budget is enough for only one of two updates that have arrived, the later one gets it. */
    private boolean isAffordable(ToastTable table, LackingChange present, long bytes) {
        if (budgets.allowsTwice(present, bytes, present.transaction().commitMicros())) {
            return true;
        }
        return budgets.allows(present, bytes)
                && successorOf(table, present)
                        .map(next -> budgets.allowsTwice(
                                present, bytes, next.transaction().commitMicros()))
                        .orElse(true);
    }

    private Optional<LackingChange> successorOf(ToastTable table, LackingChange present) {
        return present.successorIn(table, ahead.next(SPAN));
    }

    private @Nullable ReselectedRows query(ToastTable table, LackingChange present) throws SourceFault {
        int oid = table.relation().oid();
        Snapshot seen = commits.seeing(present.transaction().xid()).orElse(null);
        if (seen == null || failures.isPaused(oid, System.nanoTime()) || !history.follows(table)) {
            return null;
        }
        int maxRows = rowsPerQuery.getOrDefault(oid, MOST_ROWS);
        ReselectBatch batch = batch(table, present, seen, maxRows);
        ValueRequest request = new ValueRequest(
                oid,
                table.membership(),
                table.columns(),
                table.key(),
                batch.rows(),
                Math.max(0, MAX_BYTES - heldBytes) / 4,
                failures.waitsForLock(System.nanoTime()));
        ValueRequest.Result result = ask(table.name(), request).orElse(null);
        if (result == null) {
            return null;
        }
        retired.computeIfAbsent(oid, _ -> new HashSet<>()).addAll(result.retired());
        if (result.rows().size() < request.rows().size()) {
            rowsPerQuery.put(oid, result.rows().size());
        } else if (result.rows().size() == maxRows) {
            rowsPerQuery.put(oid, Math.min(MOST_ROWS, 2 * maxRows));
        }
        return new ReselectedRows(table, batch, result, history);
    }

    /** It ends at a transaction that queries do not see yet. A row whose budget is tight is read only for its own change. */
    private ReselectBatch batch(ToastTable table, LackingChange present, Snapshot seen, int maxRows) {
        ReselectBatch batch = new ReselectBatch();
        batch.add(present, history.unendedOf(table, present));
        present.showFollowing(table, ahead.next(SPAN), next -> {
            if (batch.rowCount() >= maxRows || !seen.sees(next.transaction().xid())) {
                return false;
            }
            BitSet wanted = history.unendedOf(table, next);
            if (!wanted.isEmpty()
                    && !matches.containsKey(next.place())
                    && budgets.allowsTwice(
                            next, budgets.knownBytes(next), next.transaction().commitMicros())) {
                batch.add(next, wanted);
            }
            return true;
        });
        return batch;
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

    private boolean prove(ReselectedRows rows) throws SourceFault {
        if (rows.lookAhead(ahead, session)) {
            return false;
        }
        unproven = null;
        Map<Long, Match> found = rows.match();
        matches.putAll(found);
        heldBytes += found.values().stream().mapToLong(Match::heldBytes).sum();
        return true;
    }

    private ToastValues valuesOf(ToastTable table, LackingChange present, long nowNanos) {
        Optional<Match> match = take(present.place());
        BitSet unended = history.unendedOf(table, present);
        Map<String, byte[]> values = new HashMap<>();
        match.ifPresent(found -> found.values().forEach((column, value) -> {
            if (unended.get(column)) {
                values.put(table.columnName(column), value);
            }
        }));
        long bytes = values.values().stream().mapToLong(value -> value.length).sum()
                + match.map(Match::discardedBytes).orElseGet(() -> unended.isEmpty() ? 0 : budgets.knownBytes(present));
        Optional<LaterChange> later =
                history.laterChangeOf(table, present).or(() -> match.flatMap(Match::supersededBy));
        boolean isAffordable = isAffordable(table, present, bytes);
        if (!isAffordable) {
            values.clear();
            later = later.or(() -> successorOf(table, present).map(LackingChange::asLaterChange));
            if (later.isEmpty()) {
                hotTables.note(table.name(), nowNanos);
            }
        }
        budgets.record(present, bytes, isAffordable && match.isPresent());
        budgetKeys.put(table.relation().oid(), table.key());
        List<String> lacking = present.columns().stream()
                .filter(column -> !retiredOf(table).contains(column))
                .mapToObj(table::columnName)
                .toList();
        return new ToastValues(lacking, values, values.keySet().containsAll(lacking) ? Optional.empty() : later);
    }

    /** Also frees what was read for earlier changes that the caller has left out. */
    private Optional<Match> take(long place) {
        Optional<Match> match = Optional.ofNullable(matches.get(place));
        while (!matches.isEmpty() && matches.firstKey() <= place) {
            heldBytes -= matches.pollFirstEntry().getValue().heldBytes();
        }
        return match;
    }

    /** Takes an announcement that is the present message. The changes of a table with the full identity need no query. */
    public void announced(Relation relation) {
        history.announced(relation);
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
        List<String> causes = new ArrayList<>();
        if (commits.hasGivenUp(nowNanos)) {
            causes.add(UNSEEN);
        }
        causes.addAll(failures.causes());
        causes.addAll(hotTables.causes(nowNanos));
        return Collections.unmodifiableList(causes);
    }
}
