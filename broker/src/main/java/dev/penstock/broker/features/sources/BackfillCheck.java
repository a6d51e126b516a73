package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Asks Postgres which tables a backfill would read, and refuses one that is certain to fail. If Postgres is down, nothing is
 * certain, so the backfill is queued and waits for its source. Thread-safe.
 */
public final class BackfillCheck {

    /** The longest wait for Postgres. It is well below the time for which clients wait for a response. */
    public static final long PATIENCE_MILLIS = 5_000;

    private static final int MOST_OBSTACLES = 5;

    /**
     * The tables that a request means.
     *
     * @param ofPattern true if a pattern has selected them. One that would fail then does not hold up the others, because a
     *     pattern cannot leave it out.
     */
    public record Found(String source, List<BackfillTarget> targets, boolean ofPattern) {

        public List<String> tables() {
            return targets.stream().map(one -> one.table().text()).toList();
        }
    }

    private final Looks<Found> looks = new Looks<>();
    private final AppliedState state;
    private volatile BiFunction<String, List<TableName>, CompletableFuture<List<BackfillTarget>>> catalog =
            (source, tables) -> CompletableFuture.failedFuture(
                    new Refused(ErrorCode.SOURCE_UNAVAILABLE, "this node asks no database"));

    BackfillCheck(AppliedState state) {
        this.state = state;
    }

    /** The doctor is made after the service of backfills. */
    public void askThrough(SourceDoctor doctor) {
        askThrough(doctor::backfillTargets);
    }

    void askThrough(BiFunction<String, List<TableName>, CompletableFuture<List<BackfillTarget>>> targets) {
        catalog = targets;
    }

    /** Like {@link #find}, but fails with a temporary refusal if Postgres has not responded within {@link #PATIENCE_MILLIS}. */
    public CompletableFuture<Found> findInTime(String source, List<String> tables, boolean ofPattern) {
        return looks.await(
                List.of(source, tables, ofPattern),
                Duration.ofMillis(PATIENCE_MILLIS),
                () -> find(source, tables, ofPattern),
                () -> new Refused(
                        ErrorCode.SOURCE_UNAVAILABLE,
                        "Postgres has not yet said which tables the backfill would read; try again"));
    }

    /** Blocks on the store, but not on Postgres. The future fails with a temporary refusal if a statement runs out of time. */
    public CompletableFuture<Found> find(String source, List<String> tables, boolean ofPattern) {
        List<TableName> names = tables.stream().map(TableName::parse).toList();
        List<BackfillTarget> unchecked;
        boolean asks;
        try (MachineView view = state.openView()) {
            Optional<Integer> stream = view.source(source).map(SourceState::streamId);
            StreamTables stored = stream.map(view::tables).orElse(StreamTables.EMPTY);
            unchecked = lastSeen(stored, names);
            asks = stream.filter(id -> view.documents(id).stream()
                            .noneMatch(one -> names.contains(one.definition().table())))
                    .isPresent();
        }
        return (asks ? catalog.apply(source, names) : CompletableFuture.completedFuture(unchecked))
                .exceptionally(failure -> {
                    Refused refused = CommandExecutor.refusalOf(failure);
                    if (refused.failure().isTimeout() || refused.code() == ErrorCode.OVERLOADED) {
                        throw refused;
                    }
                    return unchecked;
                })
                .thenApply(targets -> new Found(source, targets, ofPattern));
    }

    /** Puts the partitions that the source has last seen in place of a table that has no events under its own name. */
    private static List<BackfillTarget> lastSeen(StreamTables stored, List<TableName> names) {
        List<TableVersion> published =
                stored.latest().stream().filter(TableVersion::isPublished).toList();
        return names.stream()
                .flatMap(name -> {
                    List<TableName> parts = published.stream()
                            .filter(table -> isOrIsBelow(table, name))
                            .map(TableVersion::name)
                            .toList();
                    return parts.isEmpty() || parts.contains(name) ? Stream.of(name) : parts.stream();
                })
                .distinct()
                .map(BackfillTarget::of)
                .toList();
    }

    static boolean isOrIsBelow(TableVersion table, TableName name) {
        return table.name().equals(name)
                || table.ancestors().stream().anyMatch(one -> one.name().equals(name));
    }

    /**
     * Throws {@link Refused} if the backfill of these tables is certain to fail. Blocks on the store.
     *
     * @param tables those of {@code found} that are to be read
     */
    public void require(Found found, List<String> tables, BackfillRecipients recipients, String where) {
        boolean needsKey = !where.isEmpty() || recipients.count() != 1 || !hasCopy(recipients);
        refuse(found, tables, needsKey);
    }

    /** The same for a preview, after which any one of the recipients may be chosen. */
    public void requireForAny(Found found, BackfillRecipients recipients) {
        refuse(found, found.tables(), !hasCopy(recipients));
    }

    private boolean hasCopy(BackfillRecipients recipients) {
        try (MachineView view = state.openView()) {
            return recipients.groups().stream()
                    .flatMap(name -> view.group(name).stream())
                    .anyMatch(ExclusiveBackfills::replacesRows);
        }
    }

    private static void refuse(Found found, List<String> tables, boolean needsKey) {
        List<String> obstacles = found.targets().stream()
                .filter(one -> (needsKey || !one.lacksOnlyKey())
                        && one.obstacle().isPresent()
                        && tables.contains(one.table().text()))
                .flatMap(one -> one.obstacle().stream())
                .map(obstacle -> Hazard.naming(found.source(), obstacle))
                .toList();
        if (obstacles.isEmpty() || (found.ofPattern() && obstacles.size() < tables.size())) {
            return;
        }
        int more = obstacles.size() - MOST_OBSTACLES;
        throw new Refused(
                ErrorCode.SOURCE_CONFLICT,
                String.join("\n", obstacles.stream().limit(MOST_OBSTACLES).toList())
                        + (more > 0 ? "\nand " + more + " more" : ""));
    }
}
