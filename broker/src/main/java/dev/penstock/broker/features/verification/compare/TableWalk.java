package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.broker.features.destinations.copies.WrittenTargets;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.postgres.rows.ScannedRows;
import dev.penstock.replicator.postgres.rows.TableScan;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Takes one table through a pass, from its stored cursor on. A chunk is compared, or goes by COPY into a target that was empty. A row for
 * which neither is safe is read again by its key, so none is excused. It is used once, by one thread.
 */
final class TableWalk implements SourceRows.Reader {

    /** The destination may return a number for each line, and its responses are limited. */
    private static final int MAX_LINES = 50_000;

    private static final int KEYS_PER_READ = 1_000;
    private static final int MAX_KEYS = 100_000;
    private static final int MAX_ROUNDS = 20;

    private final Work work;
    private final Suspects suspects;
    private final Scope.Unit unit;
    private final TableVersion table;
    private final TableScan.Part part;
    private final Set<List<String>> unsure = new LinkedHashSet<>();
    private Set<List<String>> rereading = Set.of();

    /** The rows that have changed since just before the snapshot of the lines. */
    private final Set<List<Object>> recent = new HashSet<>();

    private Optional<Copy.Load> load = Optional.empty();
    private Optional<Snapshot> snapshot = Optional.empty();
    private List<String> key = List.of();
    private long rows;
    private int chunks;
    private boolean isWalking;
    private boolean isDisturbed;

    TableWalk(Work work, Suspects suspects, Scope.Unit unit, TableVersion table) {
        this.work = work;
        this.suspects = suspects;
        this.unit = unit;
        this.table = table;
        this.part = unit.part(table);
    }

    /** See {@link Feed.Listener}. */
    boolean changed(ChangeEvent event, boolean isSuspect) {
        isDisturbed = true;
        if (work.sides().counts(table)) {
            return false;
        }
        if (RowStates.movesValues(event, table)) {
            List<String> from = RowStates.key(RowStates.before(event), table);
            if (isWalking || isSuspect || unsure.contains(from) || rereading.contains(from)) {
                unsure.add(RowStates.key(event, table));
            }
        }
        if (load.isPresent() && isWalking) {
            recent.add(RowStates.identity(event, table));
            recent.add(RowStates.identity(RowStates.before(event), table));
        }
        if (Math.max(recent.size(), unsure.size()) > MAX_KEYS) {
            throw NotCompared.forNow("too many rows of " + table.name().text() + " have changed at once");
        }
        return load.isEmpty();
    }

    /** Returns the snapshot of the last rows that were put into the ledger. */
    Optional<Snapshot> snapshot() {
        return snapshot;
    }

    void run() {
        if (!unit.searches()) {
            load = loadIfCopiedAsItIs();
        }
        work.findings()
                .doing((load.isPresent() ? "fills " : "compares ")
                        + table.name().text());
        work.scope().cursor(table).ifPresent(this::resume);
        List<String> resumedAt = key;
        isWalking = true;
        work.scan(table, part.between(key, List.of()), recent::clear, this);
        if (chunks > 1 || !resumedAt.isEmpty()) {
            work.catchUp();
        }
        checkpoint();
        isWalking = false;
        settle();
        if (!work.isPaced(table)) {
            work.sides().throttle.record(rows);
        }
        if (unit.searches() && !resumedAt.isEmpty()) {
            work.findings().doing("notes which rows of " + table.name().text() + " were compared earlier");
            work.scan(table, part.between(List.of(), resumedAt), () -> {}, chunk -> {
                List<Suspect> unused = place(chunk.rows(), 1);
                work.sides().throttle.acquire(chunk.rows().size());
            });
        }
    }

    /** Rows without a key cannot be told from their changes, so they are equal afterwards only if the table {@link #isUndisturbed}. */
    void loadWithoutKey() {
        load = loadIfCopiedAsItIs();
        isDisturbed |= load.isEmpty();
        if (load.isPresent()) {
            work.findings().doing("fills " + table.name().text());
            work.scan(table, part, () -> {}, this);
        }
        load = Optional.empty();
    }

    boolean isUndisturbed() {
        return !isDisturbed;
    }

    private Optional<Copy.Load> loadIfCopiedAsItIs() {
        return Optional.of(table)
                .filter(any -> work.scope().mayLoad(unit, table))
                .map(work.sides().expected::sample)
                .filter(sample -> sample.version().orElseThrow().columns().equals(table.columns()))
                .flatMap(work.copy()::load);
    }

    private void resume(TableState.Cursor cursor) {
        LogTail log = work.own().log;
        StreamTables versions = work.sides().plan.versions();
        boolean hasOtherKey = versions.history(table.tableId()).stream()
                .filter(later -> versions.stored(later.number()).orElseThrow().offset() >= cursor.offset())
                .anyMatch(later -> versions.previous(later)
                        .filter(was -> was.key().equals(later.key()))
                        .isEmpty());
        if (hasOtherKey || cursor.offset() < log.stream().earliest()) {
            return;
        }
        new LogTail(log, cursor.offset(), (one, isSelected) -> one.tableId() == table.tableId())
                .readTo(log.next(), events -> {
                    work.sides().throttle.pause(0);
                    events.stream()
                            .filter(event -> unsure.size() < MAX_KEYS / 2 && RowStates.movesValues(event, table))
                            .forEach(event -> unsure.add(RowStates.key(event, table)));
                });
        if (unsure.size() < MAX_KEYS / 2) {
            key = cursor.key();
            rows = cursor.rows();
            work.findings().read(rows);
        } else {
            unsure.clear();
        }
    }

    @Override
    public void accept(SourceRows.Chunk chunk) {
        snapshot = Optional.of(chunk.snapshot());
        suspects.compare(table, place(chunk.rows(), 1));
        advance(chunk.rows().size(), chunk.key(), work.isPaced(table));
    }

    /** Adds rows to the ledger, and returns those that the copy has under a key. */
    private List<Suspect> place(List<ChangeEvent> chunk, int count) {
        List<Suspect> candidates = suspects.candidates(table, chunk);
        Set<String> targets = new HashSet<>();
        for (Suspect candidate : candidates) {
            Copy.Place place = candidate.row().place();
            work.ledger().add(place, count);
            work.targets().add(place.target(), count);
            targets.add(place.target());
        }
        if (work.targets().size() > WrittenTargets.MAX_TARGETS) {
            throw Scope.tooManyTargets();
        }
        if (work.repairs().isPresent()) {
            work.journal().requireOwn(targets, table, work.copy());
        }
        if (work.scope().removesUnmatched(unit)) {
            work.sides().expected.placesOfUnmatched(chunk).forEach(work::noteUnmatched);
        }
        candidates.removeIf(
                candidate -> work.copy().isKeyless(candidate.row().place().target()));
        return candidates;
    }

    @Override
    public int maxLines() {
        return load.isEmpty() ? 0 : isLimited() ? work.sides().throttle.chunkRows() : MAX_LINES;
    }

    /** The default rate is meant for comparisons, which cost far more for each row. */
    private boolean isLimited() {
        return CopySettings.VERIFY_RATE
                                .in(work.sides().sink.fields().settings())
                                .orElseThrow()
                        > 0
                && work.sides().sink.fields().settings().has(CopySettings.VERIFY_RATE.tag());
    }

    /** The sink first writes all events that the lines show, so it cannot apply an older one to them. */
    @Override
    public void acceptLines(ScannedRows lines) {
        if (lines.size() == 0) {
            return;
        }
        boolean hasKey = !table.key().isEmpty();
        if (hasKey) {
            work.catchUp();
        }
        List<Integer> sent = new ArrayList<>();
        List<Integer> omitted = new ArrayList<>();
        Optional<List<Integer>> present = load.orElseThrow().add(() -> {
            work.journal().confirmLeader();
            work.follow();
            for (int i = 0; i < lines.size(); i++) {
                (lines.line(i).length == 0 || hasChanged(lines, i) ? omitted : sent).add(i);
            }
            return sent.stream().map(lines::line).toList();
        });
        omitted.addAll(
                present.map(some -> some.stream().map(sent::get).toList()).orElse(sent));
        isDisturbed |= !omitted.isEmpty();
        if (hasKey) {
            omitted.forEach(i -> unsure.add(lines.key(i)));
            load = load.filter(any -> present.isPresent());
        }
        advance(lines.size(), lines.key(lines.size() - 1), isLimited());
    }

    private boolean hasChanged(ScannedRows lines, int i) {
        try {
            return !recent.isEmpty() && recent.contains(RowStates.identity(lines.event(i), table));
        } catch (BackfillRefused unreadable) {
            return true;
        }
    }

    private void advance(int count, List<String> last, boolean isPaced) {
        chunks++;
        rows += count;
        key = count == 0 ? key : last;
        work.findings().read(count);
        work.sides().throttle.acquire(isPaced ? count : 0);
        if (work.journal().isDue() || unsure.size() >= KEYS_PER_READ) {
            checkpoint();
        }
    }

    /** Reports the cursor if all rows up to it are equal. */
    private void checkpoint() {
        long offset = work.own().log.next();
        reread();
        if (!key.isEmpty()
                && work.findings().isFlawless()
                && work.repairs().filter(Repairs::hasRefused).isEmpty()) {
            work.journal().advanced(table, new TableState.Cursor(key, rows, offset));
        }
        work.journal().storeIfDue();
    }

    /** Reads rows again until none is left that has moved away from its comparison. */
    void settle() {
        for (int round = 0; !unsure.isEmpty(); round++) {
            if (round == MAX_ROUNDS) {
                throw NotCompared.forNow(
                        "rows of " + table.name().text() + " change their keys faster than they are compared");
            }
            reread();
        }
    }

    private void reread() {
        List<List<String>> keys = List.copyOf(unsure);
        rereading = Set.copyOf(keys);
        unsure.clear();
        for (int from = 0; from < keys.size(); from += KEYS_PER_READ) {
            work.scan(
                    table,
                    part.at(keys.subList(from, Math.min(keys.size(), from + KEYS_PER_READ))),
                    recent::clear,
                    chunk -> suspects.compare(table, place(chunk.rows(), 0)));
        }
        if (!keys.isEmpty()) {
            work.catchUp();
        }
        suspects.judge();
        rereading = Set.of();
    }
}
