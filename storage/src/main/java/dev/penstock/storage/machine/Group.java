package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayWindow;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.ReplayTable;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Group in the machine's memory. The apply thread changes it in place and writes it at the end of an entry. */
final class Group {

    final int id;
    final String name;
    final int streamId;
    final long createdWallMillis;
    final StartPosition requestedStart;
    GroupConfig config;
    boolean paused;
    boolean followsTables;
    boolean ordersMoves;
    boolean givesUpTruncates;
    long changedWallMillis;
    Losses losses;
    SortedMap<String, String> tags = new TreeMap<>();
    SortedMap<String, String> attributes = new TreeMap<>();
    long generation;
    long planVersion;
    long startOffset;
    long readPosition;
    long leased;
    long delayed;
    long ready;
    long exhausted;
    /** Number of redriven and replayed messages among the unsettled ones. The low watermark ignores them. */
    long redriven;

    long deadLetters;
    /** Low watermark as of the last write; valid again after {@link MachineState#writeTo}. */
    long lowWatermark;

    BlockedKeys blocked = new BlockedKeys();
    /** The replayed messages. They have neither ready rows nor key rows, and no part in {@link #keyCounts}. */
    ReplayWindow replayed = new ReplayWindow();

    /** The newest replay, and what its row has. */
    private @Nullable Replay replay;

    private @Nullable Replay storedReplay;
    private KeyCounts keyCounts = new KeyCounts();
    private boolean changed;
    private boolean lowWatermarkMoved;

    Group(GroupTable.Row row) {
        GroupState state = row.state();
        id = state.id();
        name = state.name();
        streamId = state.streamId();
        generation = state.generation();
        planVersion = state.planVersion();
        startOffset = state.startOffset();
        readPosition = state.readPosition();
        leased = state.leased();
        delayed = state.delayed();
        ready = state.ready();
        exhausted = state.exhausted();
        redriven = state.redriven();
        deadLetters = state.deadLetters();
        createdWallMillis = state.createdWallMillis();
        config = state.config();
        requestedStart = state.requestedStart();
        paused = state.paused();
        followsTables = state.followsTables();
        ordersMoves = state.ordersMoves();
        givesUpTruncates = state.givesUpTruncates();
        changedWallMillis = state.changedWallMillis();
        losses = state.losses();
        lowWatermark = row.lowWatermark();
    }

    boolean ordered() {
        return config.ordering() == GroupConfig.Ordering.KEY;
    }

    boolean mayHaveRanges() {
        return leased > 0;
    }

    KeyCounts keyCounts() {
        return keyCounts;
    }

    /** Sets the derived state after a load, or for a new generation. */
    void keys(KeyCounts counts, BlockedKeys keys) {
        keyCounts = counts;
        blocked = keys;
    }

    long unsettledRows() {
        return leased + delayed + ready + exhausted;
    }

    /** Number of unsettled messages whose events are in the log. */
    long unsettledInLog() {
        return unsettledRows() - redriven;
    }

    /** True if a failure after so many deliveries makes the message a dead letter. */
    boolean isLastDelivery(int deliveries) {
        return config.maxDeliveries() > 0 && deliveries >= config.maxDeliveries();
    }

    /** Takes the newest rules of order if no message is unsettled or blocked, because these are stored under the keys of the old rules. */
    void updateOrder(int featureLevel, long index) {
        if (!ordersMoves
                && ordered()
                && !config.isSink()
                && Feature.ORDERED_MOVES.isIn(featureLevel)
                && unsettledRows() + blocked.size() == 0) {
            ordersMoves = true;
            planVersion = index;
            touch();
        }
    }

    @Nullable
    Replay replay() {
        return replay;
    }

    void replay(Replay next) {
        replay = next;
        touch();
    }

    void loadReplay(KeyReader reader) {
        replay = ReplayTable.newest(reader, id).orElse(null);
        storedReplay = replay;
        if (replay != null && redriven > 0) {
            UnsettledReader.of(reader, this)
                    .list(ReplayedOffset.BASE, Long.MAX_VALUE, Integer.MAX_VALUE, _ -> true)
                    .forEach(replayed::put);
        }
    }

    void writeReplay(Transaction tx) {
        if (replay != null && !replay.equals(storedReplay)) {
            ReplayTable.putNewest(tx, replay);
            storedReplay = replay;
        }
    }

    boolean hasActiveReplay() {
        return replay != null && replay.isActive();
    }

    /** Changes the newest replay, which must exist. */
    void changeReplay(UnaryOperator<Replay> change) {
        replay(change.apply(Objects.requireNonNull(replay)));
    }

    /** No lease of the message is older than this Raft index. An earlier replay had its messages at the same offsets. */
    long oldestLeaseIndex(long offset) {
        return ReplayedOffset.isReplayed(offset) && replay != null && replay.isRunning() ? replay.id() : generation;
    }

    boolean isReplaying() {
        return replay != null && replay.isRunning();
    }

    long heldForReplay() {
        return replay == null ? Long.MAX_VALUE : replay.heldFrom();
    }

    /** See {@link Replay.Progress#fence}. */
    long fence() {
        return replay != null && replay.isRunning() ? replay.progress().fence() : Replay.NO_FENCE;
    }

    boolean limitsInFlight() {
        return config.settings().has(GroupConfig.MAX_IN_FLIGHT_TAG);
    }

    /** Marks the group's row to be written. */
    void touch() {
        changed = true;
    }

    /** Marks the low watermark for an update: the message at the offset left, or the read position moved. */
    void touchLowWatermark(long offset) {
        changed = true;
        lowWatermarkMoved |= offset == lowWatermark;
    }

    boolean isChanged() {
        return changed;
    }

    boolean isLowWatermarkMoved() {
        return lowWatermarkMoved;
    }

    void settled(long newLowWatermark) {
        lowWatermark = newLowWatermark;
        lowWatermarkMoved = false;
    }

    void written() {
        changed = false;
    }

    GroupTable.Row toRow() {
        GroupState state = new GroupState(
                id,
                name,
                streamId,
                generation,
                planVersion,
                startOffset,
                readPosition,
                leased,
                delayed,
                ready,
                blocked.size(),
                createdWallMillis,
                config,
                requestedStart,
                paused,
                changedWallMillis,
                losses,
                exhausted,
                redriven,
                deadLetters,
                followsTables,
                ordersMoves,
                givesUpTruncates);
        return new GroupTable.Row(state, lowWatermark);
    }
}
