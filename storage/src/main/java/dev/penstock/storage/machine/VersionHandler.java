package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.table.VersionTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Stores and removes versions of tables. Touches at most {@link VersionCommand#MAX_VERSIONS} rows beside those of an append. */
final class VersionHandler {

    private final MachineState state;
    private final AppendHandler appends;

    VersionHandler(MachineState state, AppendHandler appends) {
        this.state = state;
        this.appends = appends;
    }

    Reply append(ApplyContext entry, VersionCommand.AppendVersions c) {
        SourceState source = state.source(c.streamId());
        StreamState stream = state.stream(c.streamId());
        if (source == null || stream == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (c.versions().isEmpty() || c.versions().size() > VersionCommand.MAX_VERSIONS) {
            return Refusal.malformed("expected 1 to " + VersionCommand.MAX_VERSIONS + " versions");
        }
        if (source.phase() != SourceState.Phase.READY) {
            return SourceHandler.conflict(source, "not ready");
        }
        VersionTable.Head head = VersionTable.head(entry.tx, c.streamId());
        if (!source.last().equals(c.previous()) || !continues(head, c.versions())) {
            return new Reply.Mismatch(source.last());
        }
        Reply reply = c.batch().length == 0 ? new Reply.Done() : appends.compareAndStore(entry, source, c.batch());
        if (reply instanceof Reply.Done || reply instanceof Reply.Appended) {
            Map<Integer, Integer> firstEvents = firstEvents(c.batch());
            for (TableVersion version : c.versions()) {
                long offset = stream.end() + firstEvents.getOrDefault(version.number(), 0);
                VersionTable.insert(
                        entry.tx,
                        c.streamId(),
                        new StreamTables.Stored(version, offset, entry.index, entry.wallMillis));
            }
            VersionTable.putHead(
                    entry.tx,
                    c.streamId(),
                    new VersionTable.Head(head.lastNumber() + c.versions().size(), head.revision() + 1));
        }
        return reply;
    }

    private static boolean continues(VersionTable.Head head, List<TableVersion> versions) {
        return IntStream.range(0, versions.size()).allMatch(i -> versions.get(i).number() == head.lastNumber() + 1 + i);
    }

    /** Returns the index of each version's first event in the batch, by the version's number. */
    private static Map<Integer, Integer> firstEvents(byte[] batch) {
        Map<Integer, Integer> first = new TreeMap<>();
        if (batch.length > 0) {
            BatchHeader header = BatchCodec.header(batch);
            EventBatch.Columns columns = BatchCodec.columns(batch);
            for (int i = 0; i < header.eventCount(); i++) {
                first.putIfAbsent(header.subjects().get(columns.subject(i)).version(), i);
            }
        }
        return first;
    }

    Reply trim(ApplyContext entry, VersionCommand.TrimVersions c) {
        if (c.numbers().size() > VersionCommand.MAX_VERSIONS) {
            return Refusal.malformed("expected at most " + VersionCommand.MAX_VERSIONS + " versions");
        }
        VersionTable.Head head = VersionTable.head(entry.tx, c.streamId());
        if (head.revision() == c.revision() && !head.equals(VersionTable.Head.NONE)) {
            c.numbers().stream()
                    .filter(number -> number != head.lastNumber())
                    .forEach(number -> VersionTable.delete(entry.tx, c.streamId(), number));
            VersionTable.putHead(entry.tx, c.streamId(), new VersionTable.Head(head.lastNumber(), head.revision() + 1));
        }
        return new Reply.Done();
    }

    /**
     * Gives a stream back the removed versions that a filled stream has, because its rules for columns fail on an event without one. Removed
     * versions have the names of the one before them. One with other names lacks columns that the archive hides, and would look like a migration.
     */
    static void restore(ApplyContext entry, int filledStreamId, int streamId) {
        VersionTable.Head head = VersionTable.head(entry.tx, streamId);
        List<Integer> missing = VersionTable.numbers(entry.tx, filledStreamId, Integer.MAX_VALUE).stream()
                .filter(number -> number < head.lastNumber() && !VersionTable.has(entry.tx, streamId, number))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        StreamTables kept = new StreamTables(
                head.revision(),
                VersionTable.numbers(entry.tx, streamId, Integer.MAX_VALUE).stream()
                        .map(number -> VersionTable.get(entry.tx, streamId, number))
                        .toList());
        for (int number : missing) {
            StreamTables.Stored removed = VersionTable.get(entry.tx, filledStreamId, number);
            if (kept.previous(removed.version()).stream().allMatch(removed.version()::hasSameNames)) {
                VersionTable.insert(entry.tx, streamId, removed);
            }
        }
        VersionTable.putHead(entry.tx, streamId, new VersionTable.Head(head.lastNumber(), head.revision() + 1));
    }

    /** Removes some versions of a stream that is being deleted. Returns whether more are left. */
    static boolean deleteSome(ApplyContext entry, int streamId) {
        List<Integer> numbers = VersionTable.numbers(entry.tx, streamId, VersionCommand.MAX_VERSIONS + 1);
        numbers.stream()
                .limit(VersionCommand.MAX_VERSIONS)
                .forEach(number -> VersionTable.delete(entry.tx, streamId, number));
        if (numbers.size() <= VersionCommand.MAX_VERSIONS) {
            VersionTable.deleteHead(entry.tx, streamId);
            return false;
        }
        VersionTable.Head head = VersionTable.head(entry.tx, streamId);
        VersionTable.putHead(entry.tx, streamId, new VersionTable.Head(head.lastNumber(), head.revision() + 1));
        return true;
    }
}
