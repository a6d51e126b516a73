package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.Rewinds;
import dev.penstock.broker.features.destinations.Signatures;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.CopyRecord;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.TableVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stores what a comparison learns in the record of its copy, about once a second. For one thread, but any may ask what is {@link #unstored}. */
final class Journal {

    private static final long STORE_MILLIS = 10_000;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** With a distant destination or many tables, the pause is this many times as long as the work. */
    private static final int PAUSE_FACTOR = 10;

    private final Comparison.Ports ports;
    private final CopyRecords copies;
    private final Assignment assignment;
    private final Siblings siblings;
    private final long term;
    private final Signatures signatures;
    private final Map<Integer, Cause> pending = new ConcurrentHashMap<>();
    private StoredSink sink;
    private @Nullable Ownership ownership;
    private long revision;
    private long offset;
    private long dueNanos = System.nanoTime() + PAUSE_NANOS;
    private boolean hasWritten;

    Journal(Comparison.Ports ports, StoredSink sink, Assignment assignment, Siblings siblings, long term) {
        this.ports = ports;
        this.copies = ports.sinks().copies();
        this.sink = sink;
        this.assignment = assignment;
        this.siblings = siblings;
        this.term = term;
        this.signatures = new Signatures(ports.sinks(), sink.group());
    }

    StoredSink sink() {
        return sink;
    }

    /** Stores and returns the present state. Later results answer only its doubts. */
    CopyStatus begin() {
        change(CopyStatus::record);
        CopyStatus copy = present();
        sink = new StoredSink(copy.plan().sink(), sink.stream(), sink.row());
        ownership = new Ownership(copy);
        revision = copy.now().revision() - 1;
        try (MachineView view = ports.state().openView()) {
            offset = view.numbering(sink.group().streamId()).shown(view.lowWatermark(sink.group()));
        }
        return copy;
    }

    private CopyStatus present() {
        return copies.status(sink.group()).orElseThrow(() -> NotCompared.hindered(Comparability.NO_COPY));
    }

    Ownership ownership() {
        return Objects.requireNonNull(ownership);
    }

    /** An operator's repair confirms all targets of a mirror. */
    Ownership.Look look(String target, int tableId, Collection<Integer> tables, Copy destination) {
        boolean confirms = assignment.request().isWhole()
                && ownership().copy().plan().traits().isMirror();
        return new Ownership.Look(
                target,
                tableId,
                tables,
                confirms ? Ownership.Found.OWN : ownership().find(target, tableId, destination));
    }

    /** Returns whether the looks have changed anything. */
    boolean record(List<Ownership.Look> looks) {
        Ownership before = ownership();
        if (looks.isEmpty()
                || before.recording(looks, before.copy()).equals(before.copy().record())) {
            return false;
        }
        change(present -> before.recording(looks, present));
        ownership = new Ownership(present());
        return true;
    }

    /** Ends the pass unless this cluster may write to the targets. */
    void claim(Set<String> targets, Copy destination) {
        Outcome outcome = signatures.claim(targets, destination);
        if (!outcome.isAccepted()) {
            throw NotCompared.forNow(outcome.reason());
        }
    }

    /** Records the targets that only the rows tell, before any is written. */
    void requireOwn(Set<String> targets, TableVersion table, Copy destination) {
        claim(targets, destination);
        boolean unused = record(targets.stream()
                .filter(ownership()::isNew)
                .map(target -> look(target, table.tableId(), List.of(), destination))
                .toList());
        if (!targets.stream().allMatch(ownership()::mayWrite)) {
            throw NotCompared.forNow(Ownership.OCCUPIED);
        }
    }

    /** Is called before each write to the destination. */
    void confirmLeader() {
        await(ports.node().confirmLeader().apply(term), "no majority has confirmed that this node leads");
        hasWritten = true;
    }

    void advanced(TableVersion table, TableState.Cursor cursor) {
        if (!assignment.is(Assignment.Kind.VERIFICATION)) {
            pending.put(table.tableId(), new Cause.Advanced(revision, cursor));
        }
    }

    Cause.Compared result(Cause.Outcome outcome, String problem) {
        return new Cause.Compared(
                revision,
                outcome,
                problem.isEmpty() ? "" : ErrorText.cut(problem),
                assignment.request().repair(),
                offset);
    }

    void add(int tableId, Cause.Compared result) {
        pending.put(tableId, result);
    }

    /** Raises an alert, unless one of the tables has come into doubt, which would explain it. */
    void alert(Set<Integer> tables, String text) {
        change(present -> tables.stream()
                        .map(id -> present.record().tables().get(id))
                        .allMatch(state -> state != null && state.doubt().isEmpty())
                ? present.record().noting(ErrorText.cut(text))
                : present.record());
    }

    Set<Integer> unstored() {
        return Set.copyOf(pending.keySet());
    }

    boolean isDue() {
        return System.nanoTime() - dueNanos >= 0;
    }

    void storeIfDue() {
        if (isDue()) {
            store(List.of());
        }
    }

    /** The results of earlier tables must not wait for one that is locked. */
    void storeResultsIfDue() {
        if (!pending.isEmpty()) {
            storeIfDue();
        }
    }

    /** @param disproved the notes that end */
    void store(List<String> disproved) {
        long begunNanos = System.nanoTime();
        siblings.storing.lock();
        try {
            long stamp = stamp();
            List<Map.Entry<Integer, Cause>> causes =
                    List.copyOf(Map.copyOf(pending).entrySet());
            change(present -> present.record()
                    .after(causes, present.now())
                    .withNotes(present.record().notes().stream()
                            .filter(note -> !disproved.contains(note))
                            .toList())
                    .stamped(Math.max(stamp, present.record().stamp())));
            pending.clear();
        } finally {
            siblings.storing.unlock();
        }
        dueNanos = System.nanoTime() + Math.max(PAUSE_NANOS, PAUSE_FACTOR * (System.nanoTime() - begunNanos));
    }

    /** Marks the destination, so that it shows if it loses what has been found there. A loss since the last mark is noticed first. */
    private long stamp() {
        boolean hasProgress = pending.values().stream()
                .anyMatch(cause -> !(cause instanceof Cause.Compared found)
                        || found.outcome().compareTo(Cause.Outcome.COMPLETE) <= 0);
        if (!hasProgress
                || !assignment.request().repair()
                || (assignment.is(Assignment.Kind.BACKGROUND) && !hasWritten)) {
            return 0;
        }
        StoredSink now = ports.sinks().named(sink.name());
        try {
            Rewinds rewinds = new Rewinds(ports.sinks());
            rewinds.check(now);
            return rewinds.stamp(now, present().now().revision());
        } catch (Copy.Failed | InvalidEventException e) {
            pending.replaceAll((id, was) -> result(Cause.Outcome.UNFINISHED, String.valueOf(e.getMessage())));
            return 0;
        }
    }

    private void change(Function<CopyStatus, CopyRecord> change) {
        await(copies.change(sink.group(), change), "the cluster has not stored the state of the copy");
    }

    private static void await(CompletableFuture<?> step, String failure) {
        if (!step.handle((result, error) -> error == null)
                .completeOnTimeout(false, STORE_MILLIS, TimeUnit.MILLISECONDS)
                .join()) {
            throw NotCompared.forNow(failure);
        }
    }
}
