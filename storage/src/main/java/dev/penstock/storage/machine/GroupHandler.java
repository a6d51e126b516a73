package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayWindow;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SqsAttributes;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.table.AttributeTable;
import dev.penstock.storage.table.GroupPastTable;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.MoveTable;
import dev.penstock.storage.table.ReplayTable;
import dev.penstock.storage.table.SettingsTable;
import dev.penstock.storage.table.SinkRecordTable;
import dev.penstock.storage.table.SweepTable;
import dev.penstock.storage.table.TagTable;
import dev.penstock.storage.table.WebhookTable;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates, deletes and seeks groups. A seek or delete only changes numbers; sweeps remove the rows of the ended
 * generation. A seek keeps the dead letters, sweeps remove those of a deleted group. Touches at most twelve rows.
 */
final class GroupHandler {

    private final MachineState state;
    private final PassedGroups passed;
    private final QueueClaims claims;

    GroupHandler(MachineState state) {
        this.state = state;
        this.passed = new PassedGroups(state);
        this.claims = new QueueClaims(state);
    }

    Reply create(ApplyContext entry, GroupCommand.CreateGroup c) {
        return create(entry, c, new TreeMap<>(), new TreeMap<>());
    }

    /**
     * @param tags tags of a new group; an existing one does not get them
     * @param attributes attributes of the queue, which an existing group must have too; may be empty
     */
    Reply create(
            ApplyContext entry,
            GroupCommand.CreateGroup c,
            SortedMap<String, String> tags,
            SortedMap<String, String> attributes) {
        String fault = UpdateHandler.faultOf(tags);
        if (fault == null) {
            fault = faultOf(c);
        }
        if (fault == null) {
            fault = UpdateHandler.faultOfAttributes(attributes);
        }
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        StreamState stream = state.stream(c.streamId());
        if (stream == null || stream.isInternal()) {
            return Refusal.unknownStream(c.streamId());
        }
        String twin = twinOf(c);
        if (twin != null) {
            return new Rejected(
                    Rejection.GROUP_EXISTS,
                    "expected another name: group " + twin + " is the queue "
                            + GroupName.queueOf(c.name(), isOrdered(c.config())) + " already");
        }
        Group known = state.group(c.name());
        if (known != null) {
            boolean same = known.streamId == c.streamId()
                    && known.config.equals(c.config())
                    && (attributes.isEmpty() || known.attributes.equals(attributes))
                    && known.requestedStart.isSameRequest(c.start());
            return same
                    ? new Reply.GroupCreated(known.id, known.generation, known.startOffset, true)
                    : new Rejected(
                            Rejection.GROUP_EXISTS,
                            "expected the configuration that group " + c.name() + " was created with");
        }
        OptionalLong start = resolve(stream, c.start());
        if (start.isEmpty()) {
            return outOfRange(stream);
        }
        QueueClaims.Claim claim = c.config().queue().isPresent()
                ? claims.claim(entry, stream, c.name(), isOrdered(c.config()), start.getAsLong())
                : new QueueClaims.Claim(start.getAsLong(), 0);
        return add(entry, c, claim, tags, attributes);
    }

    private Reply add(
            ApplyContext entry,
            GroupCommand.CreateGroup c,
            QueueClaims.Claim claim,
            SortedMap<String, String> tags,
            SortedMap<String, String> attributes) {
        long start = claim.startOffset();
        MetaTable.Counters counters = state.counters();
        int id = counters.nextGroupId();
        state.counters(new MetaTable.Counters(
                counters.clockMillis(), counters.featureLevel(), counters.nextStreamId(), id + 1));
        GroupState created = GroupState.created(
                id, c.name(), c.streamId(), entry.index, start, c.config(), c.start(), entry.wallMillis);
        Group group = new Group(new GroupTable.Row(created, start));
        group.losses = group.losses.plus(claim.lost(), entry.wallMillis);
        group.followsTables = counters.supports(Feature.FOLLOWED_TABLES);
        group.givesUpTruncates = group.ordered() && counters.supports(Feature.GIVEN_UP_TRUNCATES);
        group.updateOrder(counters.featureLevel(), entry.index);
        SortedMap<String, String> kept = SqsAttributes.changed(group.attributes, attributes);
        AttributeTable.change(entry.tx, id, group.attributes, kept);
        group.attributes = kept;
        TagTable.change(entry.tx, id, group.tags, tags);
        group.tags = new TreeMap<>(tags);
        SettingsTable.change(
                entry.tx,
                SettingsTable.ofGroup(id),
                TaggedFields.NONE,
                c.config().settings());
        state.add(entry.tx, group);
        entry.freedGroups.add(id);
        return new Reply.GroupCreated(id, entry.index, start, false);
    }

    Reply delete(ApplyContext entry, GroupCommand.DeleteGroup c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        Optional<UnclaimedMessages> waiting =
                group.config.queue().isPresent() ? claims.release(entry, group) : Optional.empty();
        if (waiting.isPresent()) {
            return Refusal.malformed(
                    "messages wait for the queue " + waiting.get().queue()
                            + ", which does not exist, and would be lost with the queue " + group.name
                            + "; create that queue first, so that it gets them");
        }
        claims.forgetReceived(entry, group);
        endGeneration(entry, group);
        if (group.deadLetters > 0) {
            SweepTable.insert(entry.tx, group.id, SweepTable.DEAD_LETTERS, 0);
        }
        TagTable.change(entry.tx, group.id, group.tags, new TreeMap<>());
        AttributeTable.change(entry.tx, group.id, group.attributes, new TreeMap<>());
        SettingsTable.change(entry.tx, SettingsTable.ofGroup(group.id), group.config.settings(), TaggedFields.NONE);
        passed.keepTransform(entry, group);
        MoveTable.delete(entry.tx, group.id);
        ReplayTable.delete(entry.tx, group.id);
        WebhookTable.delete(entry.tx, group.id);
        SinkRecordTable.delete(entry.tx, group.id);
        state.remove(entry.tx, group);
        entry.freedGroups.add(group.id);
        return new Reply.Done();
    }

    Reply record(ApplyContext entry, GroupCommand.RecordSink c) {
        if (state.group(c.groupId()) == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (c.value().length > SinkRecord.MAX_BYTES) {
            return Refusal.malformed("expected a record of at most " + SinkRecord.MAX_BYTES + " bytes");
        }
        long revision = SinkRecordTable.get(entry.tx, c.groupId(), c.kind()).revision();
        if (revision != c.revision()) {
            return new Rejected(
                    Rejection.STALE_PLAN, "expected revision " + revision + " of the record, but got " + c.revision());
        }
        SinkRecordTable.put(entry.tx, c.groupId(), c.kind(), new SinkRecord(revision + 1, c.value()));
        return new Reply.Done();
    }

    Reply seek(ApplyContext entry, GroupCommand.SeekGroup c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        // A generation is a Raft index: two in one entry would be equal, and the first one's receipts valid for both.
        if (group.generation != c.generation() || group.generation == entry.index) {
            return Refusal.staleGeneration(group, c.generation());
        }
        StreamState stream = state.stream(group.streamId);
        if (stream == null) {
            return Refusal.unknownStream(group.streamId);
        }
        OptionalLong to = resolve(stream, c.to());
        if (to.isEmpty()) {
            return outOfRange(stream);
        }
        endGeneration(entry, group);
        final long from = group.readPosition;
        group.generation = entry.index;
        group.startOffset = to.getAsLong();
        group.readPosition = to.getAsLong();
        group.leased = 0;
        group.delayed = 0;
        group.ready = 0;
        group.exhausted = 0;
        group.redriven = 0;
        group.settled(group.readPosition);
        group.keys(new KeyCounts(), new BlockedKeys());
        group.touch();
        entry.freedGroups.add(group.id);
        return new Reply.SeekDone(group.generation, from, group.readPosition);
    }

    Reply seek(ApplyContext entry, GroupCommand.SeekWithSettings c) {
        Group group = state.group(c.seek().groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.seek().groupId());
        }
        TaggedFields settings = group.config.settings().changedBy(c.settings());
        String fault = settings.fault();
        Reply reply = fault == null ? seek(entry, c.seek()) : Refusal.malformed(fault);
        if (reply instanceof Reply.SeekDone) {
            SettingsTable.change(entry.tx, SettingsTable.ofGroup(group.id), group.config.settings(), settings);
            group.config = group.config.withSettings(settings);
            group.planVersion = entry.index;
            group.changedWallMillis = entry.wallMillis;
        }
        return reply;
    }

    private static void endGeneration(ApplyContext entry, Group group) {
        GroupPastTable.delete(entry.tx, group.id);
        group.replayed = new ReplayWindow();
        if (group.hasActiveReplay()) {
            group.changeReplay(replay -> replay.with(Replay.Status.of(Replay.State.CANCELLED)));
        }
        if (group.unsettledRows() > 0 || group.blocked.size() > 0) {
            SweepTable.insert(entry.tx, group.id, group.generation, 0);
        }
    }

    private static OptionalLong resolve(StreamState stream, StartPosition position) {
        long offset = position.resolve(stream.earliest(), stream.end());
        boolean inside = offset >= stream.earliest() && offset <= stream.end();
        return inside ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    private static Rejected outOfRange(StreamState stream) {
        return new Rejected(
                Rejection.OFFSET_OUT_OF_RANGE,
                "expected an offset from " + stream.shown(stream.earliest()) + " to " + stream.shown(stream.end())
                        + " of stream " + stream.name());
    }

    private @Nullable String faultOf(GroupCommand.CreateGroup c) {
        int level = state.counters().featureLevel();
        if (!NameRules.isGroup(c.name(), level) || !GroupName.isValid(c.name(), isOrdered(c.config()))) {
            return "expected a group name of " + GroupName.RULE;
        }
        return faultOf(c.config(), level);
    }

    private static boolean isOrdered(GroupConfig config) {
        return config.ordering() == GroupConfig.Ordering.KEY;
    }

    /** Group of another name for the same queue. */
    private @Nullable String twinOf(GroupCommand.CreateGroup c) {
        boolean ordered = isOrdered(c.config());
        for (String name : GroupName.ofQueue(GroupName.queueOf(c.name(), ordered))) {
            Group group = state.group(name);
            if (group != null && group.ordered() == ordered && !name.equals(c.name())) {
                return name;
            }
        }
        return null;
    }

    static @Nullable String faultOf(GroupConfig config, int featureLevel) {
        if (config.visibilityMillis() < 0 || config.visibilityMillis() > GrantHandler.MAX_DELAY_MILLIS) {
            return "expected a visibility timeout of 0 to " + GrantHandler.MAX_DELAY_MILLIS + " ms";
        }
        if (config.maxDeliveries() < 0) {
            return "expected max_deliveries of at least 0";
        }
        if (!isWait(config.delayMillis()) || !isWait(config.receiveWaitMillis())) {
            return "expected a delay and a wait of 0 to " + GrantHandler.MAX_DELAY_MILLIS + " ms";
        }
        if (!config.deadLetterGroup().isEmpty() && !NameRules.isGroup(config.deadLetterGroup(), featureLevel)) {
            return "expected a dead letter group's name of " + GroupName.RULE;
        }
        boolean mayHaveColumns =
                config.ordering() == GroupConfig.Ordering.KEY && config.queue().isEmpty();
        if (!config.keyColumns().isEmpty() && !mayHaveColumns) {
            return "expected columns to order by only of a group that is ordered by key, and not of a queue for messages";
        }
        String fault =
                config.queue().isPresent() ? faultOf(config, config.queue().get(), featureLevel) : null;
        return fault != null ? fault : config.settings().fault();
    }

    private static @Nullable String faultOf(GroupConfig config, QueueConfig queue, int featureLevel) {
        if (!config.filter().equals(EventFilter.ALL) || config.mode() != GroupConfig.Mode.CHANGES) {
            return "expected a queue that is sent to without a filter and in mode changes: it receives its own messages";
        }
        if (queue.maxMessageBytes() < QueueConfig.MIN_MESSAGE_BYTES
                || queue.maxMessageBytes() > QueueConfig.MAX_MESSAGE_BYTES) {
            return "expected messages of at most " + QueueConfig.MIN_MESSAGE_BYTES + " to "
                    + QueueConfig.MAX_MESSAGE_BYTES + " bytes";
        }
        long retentionMillis = Feature.KEPT_JOBS.isIn(featureLevel) ? queue.periodMillis() : queue.retentionMillis();
        if (retentionMillis < QueueConfig.MIN_RETENTION_MILLIS || retentionMillis > QueueConfig.MAX_RETENTION_MILLIS) {
            return "expected a retention of " + QueueConfig.MIN_RETENTION_MILLIS + " to "
                    + QueueConfig.MAX_RETENTION_MILLIS + " ms";
        }
        return null;
    }

    private static boolean isWait(long millis) {
        return millis >= 0 && millis <= GrantHandler.MAX_DELAY_MILLIS;
    }
}
