package dev.penstock.storage.machine;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandBatch;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.model.WebhookTransport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simple model of the machine in plain maps, written from the meaning of the commands. Ignores speed, memory and disk,
 * and uses no class of the machine but its values.
 */
final class Model {

    static final class Message {
        long offset;
        State state = State.LEASED;
        LeaseRef lease = new LeaseRef(0, 0, 0);
        long due;
        int deliveries;
        long firstWall;
        long lastWall;
        KeyOrder order = KeyOrder.NONE;
        Optional<String> error = Optional.empty();

        /** Of a rejected message, until another error replaces its own. */
        Optional<String> reason = Optional.empty();

        /** An earlier receiver has acknowledged it. */
        boolean done;
    }

    static final class GroupModel {
        int id;
        String name = "";
        int stream;
        long generation;
        long planVersion;
        boolean ordersMoves;
        long start;
        long readPosition;
        GroupConfig config = GroupConfig.defaults();
        StartPosition requested = new StartPosition.Latest();
        boolean paused;
        long changed;
        TreeMap<String, String> tags = new TreeMap<>();
        TreeMap<String, String> attributes = new TreeMap<>();
        /** Revision and URL; empty without an endpoint. */
        Map<Long, String> webhook = Map.of();

        WebhookTransport transport = WebhookTransport.NONE;

        Map<Long, Message> messages = new HashMap<>();
        Map<Long, BlockedKey> blocked = new HashMap<>();
        long lost;
        long lostWall;
        ModelGroupDeadLetters deadLetters = new ModelGroupDeadLetters(0);
        List<MoveTask> moves = new ArrayList<>();

        long count(State state) {
            return messages.values().stream().filter(m -> m.state == state).count();
        }

        long lowWatermark() {
            long waiting = blocked.values().stream()
                    .mapToLong(BlockedKey::offset)
                    .min()
                    .orElse(readPosition);
            return Math.min(
                    waiting,
                    messages.keySet().stream()
                            .filter(offset -> !RedrivenOffset.isRedriven(offset))
                            .min(Comparator.naturalOrder())
                            .orElse(readPosition));
        }

        boolean isLast(int deliveries) {
            return config.maxDeliveries() > 0 && deliveries >= config.maxDeliveries();
        }

        boolean ordered() {
            return config.ordering() == GroupConfig.Ordering.KEY;
        }
    }

    /** Ended generation that had messages. */
    record Ended(int group, long generation) {}

    final ModelSources sources = new ModelSources();
    final Map<Integer, GroupModel> groups = new HashMap<>();
    final TreeMap<Ended, Map<Long, Message>> ended =
            new TreeMap<>(Comparator.comparingInt(Ended::group).thenComparingLong(Ended::generation));
    /** Number of blocked keys by ended generation. */
    final Map<Ended, Integer> endedBlocked = new HashMap<>();

    /** Payloads of dead letters by stream. */
    final Map<Integer, ModelPayloads> payloads = new HashMap<>();

    final Map<Integer, Integer> streamOfGroup = new HashMap<>();
    final ModelKeys keys = new ModelKeys();
    private final ModelGroups groupModels = new ModelGroups(this);
    private final ModelDeadLetters deadLetters = new ModelDeadLetters(this);
    private final ModelMoves moves = new ModelMoves(this);
    private final ModelLeases leases = new ModelLeases(this, deadLetters);
    long clock;
    int nextGroup = 1;
    long term;
    long index;
    private boolean ordersMoves;
    boolean keepsFilterFailures;
    boolean mixesDeadLetters;
    boolean repeatsParts;

    boolean takesLateReceipts;
    CommandBatch envelope = new CommandBatch(0, 0, 0, List.of());
    int ordinal;

    List<Reply> apply(long atTerm, long atIndex, CommandBatch entry) {
        term = atTerm;
        index = atIndex;
        envelope = entry;
        ordinal = 0;
        leases.beginEntry();
        clock = Math.max(clock, entry.stampMillis());
        List<Reply> replies = new ArrayList<>();
        for (Command command : entry.commands()) {
            replies.add(one(command));
        }
        return replies;
    }

    private Reply one(Command command) {
        return switch (command.type()) {
            case SOURCE_INTENT -> sources.intent((Command.SourceIntent) command);
            case SOURCE_READY -> sources.ready((Command.SourceReady) command);
            case APPEND -> sources.append((Command.Append) command, clock);
            case SOURCE_BOUND -> sources.bound((Command.SourceBound) command);
            case STOP_SOURCE -> sources.stop((Command.StopSource) command, clock);
            case RESUME_SOURCE -> sources.resume((Command.ResumeSource) command);
            case SOURCE_TABLES -> sources.tables((Command.SourceTables) command);
            case SOURCE_TIMELINE -> sources.timeline((Command.SourceTimeline) command);
            case START_BACKFILL, BACKFILL_TABLES, CHANGE_BACKFILL -> sources.backfill(command, envelope.wallMillis());
            case BACKFILL_CHUNK ->
                sources.chunk((BackfillCommand.BackfillChunk) command, groups.keySet(), clock, envelope.wallMillis());
            case BACKFILL_FOR_GROUP ->
                sources.backfillForGroup(
                        (BackfillCommand.BackfillForGroup) command, false, groups, envelope.wallMillis());
            case PACED_BACKFILL ->
                sources.backfillForGroup(
                        ((BackfillCommand.PacedBackfill) command).start(), true, groups, envelope.wallMillis());
            case PUT_SOURCE -> sources.put((Command.PutSource) command, index);
            case PUT_SOURCE_WITH_SETTINGS -> sources.put((Command.PutSourceWithSettings) command, index);
            case PAUSE_CLUSTER -> new Reply.SourcesChanged(true);
            case CLAIM_SLOT -> new Reply.Done();
            case PAUSE_SOURCE -> sources.pause((Command.PauseSource) command);
            case REMOVE_SOURCE -> sources.remove((Command.RemoveSource) command);
            case DELETE_STREAM -> {
                int stream = ((Command.DeleteStream) command).streamId();
                yield sources.delete(stream, groups.values().stream().anyMatch(group -> group.stream == stream));
            }
            case CREATE_GROUP -> groupModels.create((GroupCommand.CreateGroup) command);
            case CREATE_QUEUE -> groupModels.create((GroupCommand.CreateQueue) command);

            case DELETE_GROUP -> groupModels.delete((GroupCommand.DeleteGroup) command);
            case SEEK_GROUP -> groupModels.seek((GroupCommand.SeekGroup) command);
            case SEEK_WITH_SETTINGS -> throw new IllegalArgumentException("the simulation has no groups with an end");
            case ORDER_GROUP -> groupModels.order((GroupCommand.OrderGroup) command);
            case UPDATE_GROUP -> groupModels.update((GroupCommand.UpdateGroup) command);
            case UPDATE_QUEUE -> groupModels.update((GroupCommand.UpdateQueue) command);
            case CREATE_WEBHOOK -> groupModels.create((GroupCommand.CreateWebhook) command);
            case UPDATE_WEBHOOK -> groupModels.update((GroupCommand.UpdateWebhook) command);
            case CREATE_GROUP_WITH_PARTS -> groupModels.create((GroupCommand.CreateGroupWithParts) command);
            case UPDATE_GROUP_WITH_PARTS -> groupModels.update((GroupCommand.UpdateGroupWithParts) command);
            case PUT_KEY -> keys.put((KeyCommand.PutKey) command, index, clock);
            case REVOKE_KEY -> keys.revoke((KeyCommand.RevokeKey) command, index);
            case GRANT -> leases.grant((Command.Grant) command);
            case GRANT_ATTEMPT -> leases.grantAttempt((Command.GrantAttempt) command);
            case REPEAT_ATTEMPT -> leases.repeatAttempt((Command.RepeatAttempt) command);
            case ACK -> leases.ack((Command.Ack) command);
            case ACK_AFTER_LEASE -> leases.ackAfterLease((Command.AckAfterLease) command);
            case NACK -> leases.nack((Command.Nack) command, Optional.empty());
            case NACK_WITH_ERROR -> leases.nack((Command.NackWithError) command);
            case REJECT -> leases.reject((DeadLetterCommand.Reject) command);
            case DISCARD -> leases.discard((Command.Discard) command);
            case EXTEND -> leases.extend((Command.Extend) command);
            case RELEASE -> leases.release((Command.Release) command, m -> true);
            case RETRY_LATER -> leases.retryLater((Command.RetryLater) command);
            case RELEASE_GRANT -> {
                Command.ReleaseGrant grant = (Command.ReleaseGrant) command;
                yield leases.release(grant.release(), m -> m.due == grant.deadlineMillis());
            }
            case DEAD_LETTER -> deadLetters.deadLetter((DeadLetterCommand.DeadLetter) command);
            case REDRIVE -> deadLetters.redrive((DeadLetterCommand.Redrive) command);
            case DROP_DEAD_LETTERS -> deadLetters.drop((DeadLetterCommand.DropDeadLetters) command);
            case START_MOVE -> moves.start((DeadLetterCommand.StartMove) command);
            case MOVE_DEAD_LETTERS -> moves.step((DeadLetterCommand.MoveDeadLetters) command, deadLetters);
            case CANCEL_MOVE -> moves.cancel((DeadLetterCommand.CancelMove) command);
            // The simulation has no queues.
            case TRIM_QUEUE -> no(Rejection.MALFORMED);
            case EXPIRE -> expire((Command.Expire) command, false);
            case EXPIRE_OR_RELEASE -> expire(new Command.Expire(((Command.ExpireOrRelease) command).max()), true);
            case RETRY_NOW -> leases.retryNow((Command.RetryNow) command);
            case SWEEP -> sweep((Command.Sweep) command);
            case TRIM -> trim((RetentionCommand.Trim) command);
            case SET_RETENTION -> sources.setRetention((RetentionCommand.SetRetention) command);
            case SET_RETENTION_WITH_SHARE -> DiskShareModel.set(this, (RetentionCommand.SetRetentionWithShare) command);
            case SET_DEFAULT_DISK_SHARE ->
                DiskShareModel.setDefault(this, (RetentionCommand.SetDefaultDiskShare) command);
            case TRIM_ACKNOWLEDGED -> DiskShareModel.trim(this, (RetentionCommand.TrimAcknowledged) command);
            // A history changes nothing that the model has.
            case BEGIN_HISTORY, DIVERGE -> new Reply.Done();
            case MARK -> new Reply.Marked(0);
            case APPEND_VERSIONS -> sources.appendVersions((VersionCommand.AppendVersions) command, clock);
            case RECORD_BACKUP,
                    RECORD_CLOCKS,
                    RECORD_OMISSION,
                    MARK_NEW_SOURCE,
                    CHANGE_DEFINITION,
                    RECORD_SINK,
                    TRIM_VERSIONS,
                    PUT_DOCUMENTS,
                    REMOVE_DOCUMENTS,
                    APPEND_DOCUMENTS,
                    BEGIN_FILL,
                    APPEND_FILLED,
                    BEGIN_REPLAY,
                    PLAN_REPLAY,
                    FEED_REPLAY,
                    END_REPLAY -> new Reply.Done();
            case RAISE_FEATURE_LEVEL -> raise(((Command.RaiseFeatureLevel) command).level());
        };
    }

    private Reply raise(int level) {
        ordersMoves |= level >= 8;
        keepsFilterFailures |= level >= 11;
        mixesDeadLetters |= level >= 11;
        repeatsParts |= level >= 11;
        takesLateReceipts |= level >= 12;
        return level < 1 ? no(Rejection.MALFORMED) : new Reply.Done();
    }

    /** An ordered group takes up the order of level 8 when it holds nothing, and then refuses the plans of the order before. */
    void updateOrder(GroupModel g) {
        if (ordersMoves
                && !g.ordersMoves
                && g.config.ordering() == GroupConfig.Ordering.KEY
                && !g.config.isSink()
                && g.messages.isEmpty()
                && g.blocked.isEmpty()) {
            g.ordersMoves = true;
            g.planVersion = index;
        }
    }

    static Reply no(Rejection reason) {
        return new Rejected(reason, "");
    }

    // ---- retention ----

    private Reply trim(RetentionCommand.Trim c) {
        if (envelope.planningTerm() != term) {
            return no(Rejection.STALE_TERM);
        }
        if (c.max() < 0) {
            return no(Rejection.MALFORMED);
        }
        Source s = sources.all.get(c.streamId());
        if (s == null) {
            return no(Rejection.UNKNOWN_STREAM);
        }
        List<GroupModel> readers = groups.values().stream()
                .filter(g -> g.stream == c.streamId())
                .sorted(Comparator.comparingInt(g -> g.id))
                .toList();
        return TrimModel.trim(s, readers, c.max(), clock, envelope.wallMillis());
    }

    // ---- time and sweeps ----

    private record DueMessage(
            long due,
            int group,
            long generation,
            long offset,
            @Nullable Message live) {}

    private List<DueMessage> allDue() {
        List<DueMessage> due = new ArrayList<>();
        for (GroupModel g : groups.values()) {
            for (Message m : g.messages.values()) {
                due.add(new DueMessage(m.due, g.id, g.generation, m.offset, m));
            }
        }
        ended.forEach((e, messages) -> {
            for (Message m : messages.values()) {
                due.add(new DueMessage(m.due, e.group(), e.generation(), m.offset, null));
            }
        });
        due.removeIf(m -> m.due == 0);
        due.sort(Comparator.comparingLong(DueMessage::due)
                .thenComparingInt(DueMessage::group)
                .thenComparingLong(DueMessage::generation)
                .thenComparingLong(DueMessage::offset));
        return due;
    }

    long nextDue() {
        List<DueMessage> due = allDue();
        return due.isEmpty() ? Long.MAX_VALUE : due.get(0).due();
    }

    private Reply expire(Command.Expire c, boolean releasesWebhooks) {
        if (envelope.planningTerm() != term) {
            return no(Rejection.STALE_TERM);
        }
        if (c.max() < 0) {
            return no(Rejection.MALFORMED);
        }
        int freed = 0;
        int taken = 0;
        for (DueMessage due : allDue()) {
            if (due.due() > clock || taken == c.max()) {
                break;
            }
            taken++;
            if (due.live() != null) {
                leases.expire(groups.getOrDefault(due.group(), new GroupModel()), due.live(), releasesWebhooks);
                freed++;
            } else {
                Ended of = new Ended(due.group(), due.generation());
                deadLetters.removeEnded(of, ended.getOrDefault(of, new HashMap<>()), due.offset());
            }
        }
        return new Reply.Expired(freed, nextDue() <= clock);
    }

    private Reply sweep(Command.Sweep c) {
        if (envelope.planningTerm() != term) {
            return no(Rejection.STALE_TERM);
        }
        if (c.max() < 0) {
            return no(Rejection.MALFORMED);
        }
        int left = c.max();
        int swept = 0;
        while (left > 0 && !ended.isEmpty()) {
            Ended first = ended.firstKey();
            Map<Long, Message> rows = ended.firstEntry().getValue();
            List<Long> offsets = rows.keySet().stream().sorted().limit(left).toList();
            offsets.forEach(offset -> deadLetters.removeEnded(first, rows, offset));
            int blocked = endedBlocked.getOrDefault(first, 0);
            int blockedNow = Math.min(blocked, left - offsets.size());
            endedBlocked.put(first, blocked - blockedNow);
            int now = offsets.size() + blockedNow;
            swept += now;
            if (now < left) {
                ended.pollFirstEntry();
                endedBlocked.remove(first);
            }
            left -= Math.max(1, now);
        }
        return new Reply.Swept(swept, !ended.isEmpty());
    }
}
