package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.AttributeTable;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.SourceTable;
import dev.penstock.storage.table.StreamTable;
import dev.penstock.storage.table.TagTable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Small tables in memory: counters, sources, streams, groups. The apply thread loads them once, changes them, and writes
 * them with each entry. A refused command changes nothing here; an exception in the middle makes the machine unusable.
 */
final class MachineState {

    /** Row with the value in the store, or in the running transaction. */
    private static final class Kept<T> {
        T now;
        byte @Nullable [] stored;
        boolean changed;

        Kept(T now) {
            this.now = now;
        }
    }

    private final TreeMap<Integer, Kept<SourceState>> sources = new TreeMap<>();
    private final TreeMap<Integer, Kept<StreamState>> streams = new TreeMap<>();
    private final TreeMap<Integer, Kept<Group>> groups = new TreeMap<>();
    private final TreeMap<String, Integer> groupIds = new TreeMap<>();
    private final Kept<MetaTable.Counters> counters;
    private long streamBytes;

    private MachineState(Kept<MetaTable.Counters> counters) {
        this.counters = counters;
    }

    static MachineState load(KeyReader reader) {
        byte[] storedCounters = MetaTable.storedCounters(reader);
        Kept<MetaTable.Counters> counters = new Kept<>(MetaTable.counters(storedCounters));
        counters.stored = storedCounters;
        MachineState state = new MachineState(counters);
        for (SourceState source : SourceTable.all(reader)) {
            state.sources.put(source.streamId(), stored(source, reader, SourceTable.key(source.streamId())));
        }
        for (StreamState stream : StreamTable.all(reader)) {
            state.streams.put(stream.id(), stored(stream, reader, StreamTable.key(stream.id())));
            state.streamBytes += stream.bytes();
        }
        for (GroupTable.Row row : GroupTable.all(reader)) {
            int id = row.state().id();
            Group group = new Group(row);
            if (group.ordered()) {
                group.keys(
                        KeyCounts.load(reader, id, group.generation), BlockedKeys.load(reader, id, group.generation));
            }
            group.loadReplay(reader);
            group.tags = TagTable.get(reader, id);
            group.attributes = AttributeTable.get(reader, id);
            state.groups.put(id, stored(group, reader, GroupTable.key(id)));
            state.groupIds.put(row.state().name(), row.state().id());
        }
        return state;
    }

    /** Row with its stored bytes, which an earlier version may have written in another way. */
    private static <T> Kept<T> stored(T now, KeyReader reader, byte[] key) {
        Kept<T> kept = new Kept<>(now);
        kept.stored = reader.get(ColumnFamily.STATE, key);
        return kept;
    }

    MetaTable.Counters counters() {
        return counters.now;
    }

    void counters(MetaTable.Counters next) {
        counters.changed |= !next.equals(counters.now);
        counters.now = next;
    }

    /** Ids are never used again, so this also counts the deletions of earlier releases. */
    int deletedStreams() {
        return counters().nextStreamId() - MetaTable.Counters.INITIAL.nextStreamId() - streams.size();
    }

    int takeStreamId() {
        MetaTable.Counters was = counters();
        counters(new MetaTable.Counters(
                was.clockMillis(), was.featureLevel(), was.nextStreamId() + 1, was.nextGroupId()));
        return was.nextStreamId();
    }

    @Nullable
    SourceState source(int streamId) {
        Kept<SourceState> kept = sources.get(streamId);
        return kept == null ? null : kept.now;
    }

    Optional<SourceState> source(String name) {
        return sources.values().stream()
                .map(kept -> kept.now)
                .filter(source -> source.name().equals(name))
                .findFirst();
    }

    void put(SourceState source) {
        Kept<SourceState> kept = sources.computeIfAbsent(source.streamId(), id -> new Kept<>(source));
        kept.now = source;
        kept.changed = true;
    }

    @Nullable
    StreamState stream(int streamId) {
        Kept<StreamState> kept = streams.get(streamId);
        return kept == null ? null : kept.now;
    }

    /** Lowest possible offset of the group's events: the start of its stream or of the group. */
    long earliest(Group group) {
        StreamState stream = stream(group.streamId);
        if (stream == null) {
            throw new IllegalStateException("expected stream " + group.streamId + " of group " + group.id);
        }
        return Math.max(stream.earliest(), group.startOffset);
    }

    /** Groups of the stream, by id. */
    List<Group> groupsOf(int streamId) {
        return groups.values().stream()
                .map(kept -> kept.now)
                .filter(group -> group.streamId == streamId)
                .toList();
    }

    /** Groups with a replay that is being prepared or runs, by id. */
    List<Group> replayingGroups() {
        return groups.values().stream()
                .map(kept -> kept.now)
                .filter(Group::hasActiveReplay)
                .toList();
    }

    long streamBytes() {
        return streamBytes;
    }

    List<StreamState> sourceStreams() {
        return streams.values().stream()
                .map(kept -> kept.now)
                .filter(stream -> !stream.isInternal() && !stream.isFilled())
                .toList();
    }

    boolean hasStream(String name) {
        return stream(name).isPresent();
    }

    Optional<StreamState> stream(String name) {
        return streams.values().stream()
                .map(kept -> kept.now)
                .filter(stream -> stream.name().equals(name))
                .findFirst();
    }

    void put(StreamState stream) {
        StreamState before = stream(stream.id());
        streamBytes += stream.bytes() - (before == null ? 0 : before.bytes());
        Kept<StreamState> kept = streams.computeIfAbsent(stream.id(), id -> new Kept<>(stream));
        kept.now = stream;
        kept.changed = true;
    }

    /** Removes a stream with its source. */
    void remove(Transaction tx, StreamState stream) {
        streamBytes -= Objects.requireNonNull(stream(stream.id())).bytes();
        delete(tx, StreamTable.key(stream.id()), streams.remove(stream.id()));
        delete(tx, SourceTable.key(stream.id()), sources.remove(stream.id()));
    }

    @Nullable
    Group group(int groupId) {
        Kept<Group> kept = groups.get(groupId);
        return kept == null ? null : kept.now;
    }

    @Nullable
    Group group(String name) {
        Integer id = groupIds.get(name);
        return id == null ? null : group(id);
    }

    void add(Transaction tx, Group group) {
        groups.put(group.id, new Kept<>(group));
        groupIds.put(group.name, group.id);
        GroupTable.insertName(tx, group.name, group.id);
        group.touch();
    }

    void remove(Transaction tx, Group group) {
        groupIds.remove(group.name);
        GroupTable.deleteName(tx, group.name);
        delete(tx, GroupTable.key(group.id), groups.remove(group.id));
    }

    private static void delete(Transaction tx, byte[] key, @Nullable Kept<?> kept) {
        if (kept != null && kept.stored != null) {
            tx.deleteKnown(ColumnFamily.STATE, key, kept.stored);
        }
    }

    /** Puts all changed rows into the transaction. May be called more than once per entry. */
    void writeTo(Transaction tx) {
        if (counters.changed || counters.stored == null) {
            write(tx, MetaTable.countersKey(), counters, MetaTable.encode(counters.now));
        }
        for (Kept<SourceState> kept : sources.values()) {
            if (kept.changed) {
                write(tx, SourceTable.key(kept.now.streamId()), kept, SourceTable.encode(kept.now));
            }
        }
        for (Kept<StreamState> kept : streams.values()) {
            if (kept.changed) {
                write(tx, StreamTable.key(kept.now.id()), kept, StreamTable.encode(kept.now));
            }
        }
        for (Kept<Group> kept : groups.values()) {
            if (kept.now.isChanged()) {
                updateLowWatermark(tx, kept.now);
                write(tx, GroupTable.key(kept.now.id), kept, GroupTable.encode(kept.now.toRow()));
                kept.now.writeReplay(tx);
                kept.now.written();
            }
        }
    }

    private static void write(Transaction tx, byte[] key, Kept<?> kept, byte[] value) {
        if (kept.stored == null) {
            tx.insert(ColumnFamily.STATE, key, value);
        } else {
            tx.updateKnown(ColumnFamily.STATE, key, kept.stored, value);
        }
        kept.stored = value;
        kept.changed = false;
    }

    /**
     * Updates the low watermark, only if the lowest message left: one seek per group and entry among the rows, and one
     * among the ranges.
     */
    static void updateLowWatermark(Transaction tx, Group group) {
        long unblocked = Math.min(group.readPosition, group.blocked.lowestOffset());
        if (group.unsettledInLog() == 0) {
            group.settled(unblocked);
        } else if (group.isLowWatermarkMoved()) {
            group.settled(Math.min(unblocked, UnsettledReader.of(tx, group).lowest(group.lowWatermark)));
        }
    }
}
