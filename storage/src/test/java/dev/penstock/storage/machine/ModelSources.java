package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState.Phase;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Part of the {@link Model}: sources and their batches. */
final class ModelSources {

    /** Batch: the offset after its last event, its length, log time of its append. */
    record Stored(long end, long bytes, long clock) {}

    static final class Source {
        String name = "";
        String database = "";
        String slot = "";
        String publication = "";
        Phase phase = Phase.INTENT;
        int epoch = 1;
        int lastVersion;
        SourcePosition last = SourcePosition.ORIGIN;
        boolean endsTransaction = true;
        Lsn bound = Lsn.ZERO;
        String evidence = "";
        int timeline;
        long earliest;
        long end;
        long bytes;
        Retention retention = Retention.UNLIMITED;
        int diskShare;
        List<Stored> batches = new ArrayList<>();
        ModelBackfills backfills = new ModelBackfills();
        List<String> tables = List.of();
    }

    /** Sources by stream id. */
    final Map<Integer, Source> all = new HashMap<>();

    /** Revisions of added sources, by name. */
    final TreeMap<String, Long> added = new TreeMap<>();

    final TreeMap<String, TaggedFields> settings = new TreeMap<>();

    final TreeSet<String> paused = new TreeSet<>();

    /** -1 until one is set. */
    int defaultDiskShare = -1;

    private int nextStream = 1;

    int nextStreamId() {
        return nextStream++;
    }

    Reply intent(Command.SourceIntent c) {
        for (Map.Entry<Integer, Source> known : all.entrySet()) {
            Source s = known.getValue();
            if (s.name.equals(c.source())) {
                boolean same = s.database.equals(c.database())
                        && s.slot.equals(c.slot())
                        && s.publication.equals(c.publication());
                return same ? new Reply.SourceOpened(known.getKey()) : Model.no(Rejection.SOURCE_CONFLICT);
            }
        }
        Source s = new Source();
        s.name = c.source();
        s.database = c.database();
        s.slot = c.slot();
        s.publication = c.publication();
        s.diskShare = Math.max(0, defaultDiskShare);
        all.put(nextStream, s);
        return new Reply.SourceOpened(nextStream++);
    }

    Reply put(Command.PutSource c, long index) {
        if (c.setup().url().isEmpty()) {
            return Model.no(Rejection.MALFORMED);
        }
        boolean other = all.values().stream()
                .anyMatch(s ->
                        s.name.equals(c.source()) && !s.slot.equals(c.setup().slot()));
        if (other) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        return new Reply.SourcesChanged(added.put(c.source(), index) != null);
    }

    Reply put(Command.PutSourceWithSettings c, long index) {
        Reply reply = put(c.put(), index);
        if (reply instanceof Reply.SourcesChanged) {
            String name = c.put().source();
            settings.put(name, ModelGroups.changed(settings.getOrDefault(name, TaggedFields.NONE), c.settings()));
        }
        return reply;
    }

    Reply pause(Command.PauseSource c) {
        boolean known = added.containsKey(c.source()) || all.values().stream().anyMatch(s -> s.name.equals(c.source()));
        if (!known) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        if (c.paused()) {
            paused.add(c.source());
        } else {
            paused.remove(c.source());
        }
        return new Reply.SourcesChanged(true);
    }

    Reply remove(Command.RemoveSource c) {
        settings.remove(c.source());
        if (added.remove(c.source()) == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        paused.remove(c.source());
        return new Reply.SourcesChanged(true);
    }

    /** Streams of a simulation are short: one command is enough. */
    Reply delete(int streamId, boolean hasGroups) {
        Source s = all.get(streamId);
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_STREAM);
        }
        if (hasGroups || added.containsKey(s.name)) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        all.remove(streamId);
        paused.remove(s.name);
        return new Reply.Trimmed(s.end, s.batches.size(), List.of(), false);
    }

    private static String evidence(String systemId, Lsn point) {
        return systemId + "@" + point;
    }

    Reply ready(Command.SourceReady c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        String evidence = evidence(c.systemId(), c.consistentPoint());
        switch (s.phase) {
            case STOPPED -> {
                return Model.no(Rejection.SOURCE_STOPPED);
            }
            case READY -> {
                return s.evidence.equals(evidence) && s.timeline == c.timeline()
                        ? new Reply.Done()
                        : Model.no(Rejection.SOURCE_CONFLICT);
            }
            case INTENT -> {
                s.phase = Phase.READY;
                s.evidence = evidence;
                s.timeline = c.timeline();
                s.bound = c.consistentPoint();
                s.endsTransaction = true;
            }
        }
        return new Reply.Done();
    }

    Reply append(Command.Append c, long clock) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        if (s.phase != Phase.READY) {
            return Model.no(s.phase == Phase.STOPPED ? Rejection.SOURCE_STOPPED : Rejection.SOURCE_CONFLICT);
        }
        return store(s, c.batch(), clock);
    }

    Reply appendVersions(VersionCommand.AppendVersions c, long clock) {
        Source s = all.get(c.streamId());
        if (s == null || s.phase != Phase.READY) {
            return Model.no(s == null ? Rejection.UNKNOWN_SOURCE : Rejection.SOURCE_CONFLICT);
        }
        if (!c.previous().equals(s.last) || c.versions().get(0).number() != s.lastVersion + 1) {
            return new Reply.Mismatch(s.last);
        }
        Reply reply = c.batch().length == 0 ? new Reply.Done() : store(s, c.batch(), clock);
        s.lastVersion += reply instanceof Reply.Done || reply instanceof Reply.Appended
                ? c.versions().size()
                : 0;
        return reply;
    }

    Reply store(Source s, byte[] batch, long clock) {
        BatchHeader header;
        try {
            header = BatchCodec.decode(batch).header();
        } catch (StoredFormatException e) {
            return Model.no(Rejection.MALFORMED);
        }
        if (!header.source().equals(s.name)) {
            return Model.no(Rejection.MALFORMED);
        }
        if (header.last().epoch() > s.epoch) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        if (header.previous().equals(s.last) && header.last().epoch() < s.epoch) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        if (header.previous().equals(s.last)) {
            long base = s.end;
            s.end += header.eventCount();
            s.bytes += batch.length;
            s.batches.add(new Stored(s.end, batch.length, clock));
            s.last = header.last();
            s.endsTransaction = header.endsTransaction();
            s.bound = s.bound.max(header.endLsn());
            return new Reply.Appended(base, s.end);
        }
        return header.last().compareTo(s.last) <= 0 ? new Reply.Duplicate(s.last) : new Reply.Mismatch(s.last);
    }

    Reply backfill(Command command, long wall) {
        if (command instanceof BackfillCommand.ChangeBackfill c) {
            Source s = all.get(c.streamId());
            return s == null ? Model.no(Rejection.UNKNOWN_BACKFILL) : s.backfills.change(c, wall);
        }
        if (command instanceof BackfillCommand.StartBackfill c) {
            Source s = all.get(c.streamId());
            return s == null ? Model.no(Rejection.UNKNOWN_SOURCE) : s.backfills.start(c, wall);
        }
        BackfillCommand.BackfillTables c = (BackfillCommand.BackfillTables) command;
        Source s = all.get(c.streamId());
        return s == null ? Model.no(Rejection.UNKNOWN_SOURCE) : s.backfills.startAll(c, wall);
    }

    Reply backfillForGroup(
            BackfillCommand.BackfillForGroup c, boolean paced, Map<Integer, Model.GroupModel> groups, long wall) {
        Model.GroupModel group = groups.get(c.groupId());
        if (group == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        Source s = all.get(group.stream);
        return s == null ? Model.no(Rejection.UNKNOWN_SOURCE) : s.backfills.startForGroup(group.stream, c, paced, wall);
    }

    Reply chunk(BackfillCommand.BackfillChunk c, Set<Integer> groups, long clock, long wall) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        Reply reply = s.backfills.chunk(this, s, c, clock, wall);
        if (reply instanceof Reply.Done || reply instanceof Reply.Appended) {
            s.backfills.cancelIfOrphaned(c.id(), groups, wall);
        }
        return reply;
    }

    Reply tables(Command.SourceTables c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        s.tables = c.tables();
        return new Reply.Done();
    }

    Reply bound(Command.SourceBound c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        if (s.phase != Phase.READY) {
            return Model.no(s.phase == Phase.STOPPED ? Rejection.SOURCE_STOPPED : Rejection.SOURCE_CONFLICT);
        }
        if (!s.last.equals(c.previous())) {
            return new Reply.Mismatch(s.last);
        }
        if (!s.endsTransaction) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        s.bound = s.bound.max(c.bound());
        return new Reply.Done();
    }

    Reply stop(Command.StopSource c, long clock) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        if (s.phase == Phase.STOPPED) {
            return Model.no(Rejection.SOURCE_STOPPED);
        }
        Reply reply;
        if (c.gapBatch().length > 0) {
            reply = store(s, c.gapBatch(), clock);
            if (!(reply instanceof Reply.Appended)) {
                return reply;
            }
        } else if (!s.last.equals(c.previous())) {
            return new Reply.Mismatch(s.last);
        } else {
            reply = new Reply.Done();
        }
        s.phase = Phase.STOPPED;
        return reply;
    }

    Reply resume(Command.ResumeSource c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        String evidence = evidence(c.systemId(), c.consistentPoint());
        if (s.phase != Phase.STOPPED) {
            boolean same = s.epoch == c.epoch()
                    && s.slot.equals(c.slot())
                    && s.evidence.equals(evidence)
                    && s.timeline == c.timeline();
            return same ? new Reply.Done() : Model.no(Rejection.SOURCE_CONFLICT);
        }
        if (!s.last.equals(c.previous())) {
            return new Reply.Mismatch(s.last);
        }
        if (c.epoch() != s.epoch + 1) {
            return Model.no(Rejection.SOURCE_CONFLICT);
        }
        s.phase = Phase.READY;
        s.epoch = c.epoch();
        s.slot = c.slot();
        s.evidence = evidence;
        s.timeline = c.timeline();
        s.bound = c.consistentPoint();
        s.endsTransaction = true;
        return new Reply.Done();
    }

    Reply timeline(Command.SourceTimeline c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_SOURCE);
        }
        if (s.phase != Phase.READY) {
            return Model.no(s.phase == Phase.STOPPED ? Rejection.SOURCE_STOPPED : Rejection.SOURCE_CONFLICT);
        }
        if (c.timeline() <= s.timeline) {
            return c.timeline() == s.timeline ? new Reply.Done() : Model.no(Rejection.SOURCE_CONFLICT);
        }
        if (!s.last.equals(c.previous())) {
            return new Reply.Mismatch(s.last);
        }
        s.timeline = c.timeline();
        return new Reply.Done();
    }

    Reply setRetention(RetentionCommand.SetRetention c) {
        Source s = all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_STREAM);
        }
        if (c.retention().ageMillis() < 0
                || c.retention().bytes() < 0
                || c.retention().holdBytes() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        s.retention = c.retention();
        s.diskShare = 0;
        return new Reply.Done();
    }
}
