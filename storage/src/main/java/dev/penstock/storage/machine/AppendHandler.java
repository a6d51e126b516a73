package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LastEvent;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.SourceState.Phase;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.StreamChain;
import java.util.List;

/**
 * Compare-and-append: stores a batch only directly behind the source's last event, as a whole or not at all. Never
 * reads a body. Touches at most four rows and the batch, and the rows of messages to queues ({@link Deduplication},
 * {@link QueueClaims}).
 */
final class AppendHandler {

    private final MachineState state;
    private final HistoryHandler histories;
    private final Deduplication deduplication;
    private final QueueClaims claims;

    AppendHandler(MachineState state, Deduplication deduplication, HistoryHandler histories) {
        this.state = state;
        this.histories = histories;
        this.deduplication = deduplication;
        this.claims = new QueueClaims(state);
    }

    Reply append(ApplyContext entry, Command.Append c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == Phase.STOPPED) {
            return SourceHandler.stopped(source);
        }
        if (source.phase() != Phase.READY) {
            return SourceHandler.conflict(source, "not ready");
        }
        return compareAndStore(entry, source, c.batch());
    }

    /** Stores the gap event and stops the source atomically: a change of the leader cannot separate them. */
    Reply stop(ApplyContext entry, Command.StopSource c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == Phase.STOPPED) {
            return SourceHandler.stopped(source);
        }
        Reply reply;
        if (c.gapBatch().length == 0) {
            reply = source.last().equals(c.previous()) ? new Reply.Done() : new Reply.Mismatch(source.last());
        } else {
            reply = compareAndStore(entry, source, c.gapBatch());
        }
        if (reply instanceof Reply.Appended gap) {
            histories.divergeBefore(entry, c.streamId(), gap.endOffset() - gap.baseOffset());
        }
        if (reply instanceof Reply.Done || reply instanceof Reply.Appended) {
            SourceState now = state.source(c.streamId());
            state.put((now == null ? source : now).stopped(c.reason()));
        }
        return reply;
    }

    /** Stores a batch of a source that is ready. */
    Reply compareAndStore(ApplyContext entry, SourceState source, byte[] batch) {
        BatchCodec.Verified verified;
        try {
            verified = BatchCodec.verify(batch);
        } catch (StoredFormatException e) {
            return Refusal.malformed("expected a batch of source " + source.name() + ", but: " + e.getMessage());
        }
        BatchHeader header = verified.header();
        if (!header.source().equals(source.name())) {
            return Refusal.malformed(
                    "expected a batch of source " + source.name() + ", but it is of " + header.source());
        }
        if (header.last().epoch() > source.epoch()) {
            return SourceHandler.conflict(source, "in epoch " + source.epoch() + ", before the batch's");
        }
        if (!header.last().isAfter(source.last())) {
            return new Reply.Duplicate(source.last());
        }
        if (!header.previous().equals(source.last())) {
            return new Reply.Mismatch(source.last());
        }
        if (header.last().epoch() < source.epoch()) {
            return SourceHandler.conflict(source, "in epoch " + source.epoch() + ", after the batch's");
        }
        return store(entry, source, verified, batch);
    }

    private Reply store(ApplyContext entry, SourceState source, BatchCodec.Verified verified, byte[] batch) {
        BatchHeader header = verified.header();
        StreamState stream = state.stream(source.streamId());
        if (stream == null) {
            throw new IllegalStateException("expected a stream for source " + source.name());
        }
        List<Integer> duplicates =
                deduplication.duplicates(entry, stream.id(), stream.end(), header, verified.columns());
        claims.record(entry, stream, header, verified.columns());
        List<LastEvent> lastEvents = state.counters().supports(Feature.TRIMMED_TABLES)
                ? LastEvent.allOf(header, verified.columns())
                : List.of();
        StreamState grown = storeAtEnd(entry, stream, header, batch, duplicates, lastEvents);
        state.put(grown);
        state.put(source.movedTo(
                header.last(), header.endsTransaction(), source.bound().max(header.endLsn())));
        entry.grownStreams.add(stream.id());
        return new Reply.Appended(stream.end(), grown.end());
    }

    /**
     * Stores the batch at the end of the stream, and returns the changed stream, which the caller puts.
     *
     * @param duplicates places in the batch of duplicate messages to queues
     */
    static StreamState storeAtEnd(
            ApplyContext entry,
            StreamState stream,
            BatchHeader header,
            byte[] batch,
            List<Integer> duplicates,
            List<LastEvent> lastEvents) {
        long base = stream.end();
        long end = base + header.eventCount();
        long chain = StreamChain.next(stream.chain(), base, BatchCodec.checksum(batch));
        long maxCommitMicros = BatchMetadata.last(entry.tx, stream.id())
                .map(metadata -> Math.max(metadata.maxCommitMicros(), header.maxCommitMicros()))
                .orElse(header.maxCommitMicros());
        LogTable.append(entry.tx, stream.id(), base, batch);
        BatchMetadata.append(
                entry.tx,
                stream.id(),
                new BatchMetadata(
                        base,
                        header.eventCount(),
                        batch.length,
                        entry.index,
                        entry.clockMillis,
                        entry.wallMillis,
                        maxCommitMicros,
                        chain,
                        duplicates,
                        lastEvents));
        return stream.grown(end, batch.length, chain);
    }
}
