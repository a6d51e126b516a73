package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.table.FillTable;
import dev.penstock.storage.table.StreamChain;
import dev.penstock.storage.table.TrimmedTimeTable;
import dev.penstock.storage.table.VersionTable;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Creates and fills the streams whose events come from an archive. Touches the rows of an append, and one for each version. */
final class FillHandler {

    private final MachineState state;

    FillHandler(MachineState state) {
        this.state = state;
    }

    Reply begin(ApplyContext entry, FillCommand.BeginFill c) {
        Fill fill = c.fill();
        if (!StreamState.isFilledName(c.stream()) || fill.from() < 0 || fill.to() <= fill.from()) {
            return Refusal.malformed("expected the name of a filled stream, and a range that has events");
        }
        Optional<StreamState> known = state.stream(c.stream());
        if (known.isPresent()) {
            boolean isSame = FillTable.get(entry.tx, known.get().id())
                    .filter(first -> first.history().equals(fill.history())
                            && first.from() == fill.from()
                            && first.to() == fill.to())
                    .isPresent();
            return isSame
                    ? new Reply.SourceOpened(known.get().id())
                    : new Reply.Rejected(
                            Reply.Rejection.SOURCE_CONFLICT,
                            "the stream " + c.stream() + " has another range; delete it, or choose another name");
        }
        int id = state.takeStreamId();
        state.put(new StreamState(
                id, c.stream(), fill.from(), fill.from(), 0, StreamChain.EMPTY, Retention.UNLIMITED, c.numbering()));
        FillTable.put(entry.tx, id, fill);
        if (fill.from() > 0) {
            TrimmedTimeTable.raise(entry.tx, id, c.earlierMicros());
        }
        return new Reply.SourceOpened(id);
    }

    Reply append(ApplyContext entry, FillCommand.AppendFilled c) {
        StreamState stream = state.stream(c.streamId());
        Optional<Fill> fill = stream == null ? Optional.empty() : FillTable.get(entry.tx, stream.id());
        if (stream == null || fill.isEmpty()) {
            return Refusal.unknownStream(c.streamId());
        }
        if (stream.end() != c.offset()) {
            return new Reply.Rejected(
                    Reply.Rejection.STALE_READ_POSITION,
                    "expected events at offset " + stream.end() + ", but got " + c.offset());
        }
        if (c.versions().size() > VersionCommand.MAX_VERSIONS) {
            return Refusal.malformed("expected at most " + VersionCommand.MAX_VERSIONS + " versions");
        }
        Reply reply = c.batch().length == 0 ? new Reply.Done() : store(entry, stream, fill.get(), c);
        if (!(reply instanceof Reply.Rejected)) {
            c.versions().forEach(version -> add(entry, stream.id(), version));
        }
        return reply;
    }

    private Reply store(ApplyContext entry, StreamState stream, Fill fill, FillCommand.AppendFilled c) {
        BatchHeader header;
        try {
            header = BatchCodec.verify(c.batch()).header();
        } catch (StoredFormatException e) {
            return Refusal.malformed("expected a batch, but: " + e.getMessage());
        }
        if (header.eventCount() > fill.to() - stream.end() || !arePlaces(c.duplicates(), header.eventCount())) {
            return Refusal.malformed("expected a batch within the range of the fill, and duplicates within the batch");
        }
        List<Integer> duplicates =
                Arrays.stream(c.duplicates()).mapToObj(Math::toIntExact).toList();
        StreamState grown = AppendHandler.storeAtEnd(entry, stream, header, c.batch(), duplicates, List.of());
        state.put(grown);
        entry.grownStreams.add(stream.id());
        if (fill.isDone(grown)) {
            FillTable.put(entry.tx, stream.id(), fill.withoutAccess());
        }
        return new Reply.Appended(stream.end(), grown.end());
    }

    private static boolean arePlaces(long[] places, int events) {
        return IntStream.range(0, places.length)
                .allMatch(i -> places[i] > (i == 0 ? -1 : places[i - 1]) && places[i] < events);
    }

    private static void add(ApplyContext entry, int streamId, StreamTables.Stored stored) {
        int number = stored.version().number();
        if (!VersionTable.has(entry.tx, streamId, number)) {
            VersionTable.Head head = VersionTable.head(entry.tx, streamId);
            VersionTable.insert(entry.tx, streamId, stored);
            VersionTable.putHead(
                    entry.tx,
                    streamId,
                    new VersionTable.Head(Math.max(head.lastNumber(), number), head.revision() + 1));
        }
    }
}
