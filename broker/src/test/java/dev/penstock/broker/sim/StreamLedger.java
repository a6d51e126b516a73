package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/** The stream as the committed entries make it, against what Postgres committed. */
final class StreamLedger {

    private final World world;
    private final SimulatedSource source;
    private long end;
    private Lsn bound = Lsn.ZERO;
    private boolean endsTransaction = true;
    private long earliest;
    private final KeptBatches kept = new KeptBatches();
    private final Repetitions repetitions = new Repetitions();
    /** By offset. */
    private final List<SeenEvent> events = new ArrayList<>();
    /** True time at which each was appended. */
    private final List<Long> appendedNanos = new ArrayList<>();
    /** The same in log time. */
    private final List<Long> appendedMillis = new ArrayList<>();

    StreamLedger(World world, SimulatedSource source) {
        this.world = world;
        this.source = source;
    }

    long end() {
        return end;
    }

    /** What lies below it was trimmed. */
    long earliest() {
        return earliest;
    }

    SeenEvent event(long offset) {
        return events.get(Math.toIntExact(offset));
    }

    long appendedNanos(long offset) {
        return appendedNanos.get(Math.toIntExact(offset));
    }

    long appendedMillis(long offset) {
        return appendedMillis.get(Math.toIntExact(offset));
    }

    /** A message to a queue that repeats an earlier one. */
    boolean isRepetition(long offset) {
        return repetitions.isRepetition(offset);
    }

    /** What the committed entries say may be confirmed. */
    Lsn bound() {
        return bound;
    }

    /** The event at an offset as Postgres committed it: {@code (position) action schema.table key=… record}. */
    String line(long offset) {
        return source.expected().get(Math.toIntExact(offset));
    }

    /** True once all that Postgres committed is stored. */
    boolean isComplete() {
        return end == source.expected().size();
    }

    /** @param starts of each queue that there is, where it begins */
    void applied(Command command, Reply reply, Moment moment, Function<SeenEvent, OptionalLong> starts) {
        if (command instanceof Command.SourceReady ready && reply instanceof Reply.Done) {
            bound = bound.max(ready.consistentPoint());
        } else if (command instanceof Command.SourceBound moved && reply instanceof Reply.Done) {
            bound = bound.max(moved.bound());
        } else if (command instanceof Command.Append append) {
            appended(append.batch(), reply, moment, starts);
        } else if (command instanceof VersionCommand.AppendVersions append && append.batch().length > 0) {
            appended(append.batch(), reply, moment, starts);
        } else if (command instanceof BackfillCommand.BackfillChunk chunk && chunk.batch().length > 0) {
            if (reply instanceof Reply.Appended) {
                List<String> rows = lines(BatchCodec.decode(chunk.batch()));
                source.reported(Math.toIntExact(end), rows);
                world.totals.rowsRead += rows.size();
            }
            appended(chunk.batch(), reply, moment, starts);
        } else if (command instanceof RetentionCommand.SetRetention set && reply instanceof Reply.Done) {
            kept.retention(set.retention());
        } else if (reply instanceof Reply.Trimmed trimmed) {
            trimmed(trimmed, moment);
        } else if (command instanceof Command.StopSource stop && reply instanceof Reply.Appended) {
            throw new AssertionError("a gap was recorded, but Postgres lost nothing: " + stop.reason());
        }
    }

    private void trimmed(Reply.Trimmed trimmed, Moment moment) {
        assertThat(trimmed.earliest()).as("the log's start").isBetween(earliest, end);
        kept.trimmed(trimmed.earliest(), moment.clockMillis());
        world.totals.trimmedEvents += trimmed.earliest() - earliest;
        earliest = trimmed.earliest();
    }

    private static List<String> lines(EventBatch batch) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            lines.add(SimulatedSource.line(batch.event(i)));
        }
        return lines;
    }

    private void appended(byte[] encoded, Reply reply, Moment moment, Function<SeenEvent, OptionalLong> starts) {
        if (!(reply instanceof Reply.Appended appended)) {
            refused(encoded, reply);
            return;
        }
        EventBatch batch = BatchCodec.decode(encoded);
        assertThat(appended.baseOffset()).as("base offset of a batch").isEqualTo(end);
        assertThat(appended.endOffset()).as("end offset of a batch").isEqualTo(end + batch.size());
        compare(batch, end);
        for (long offset = end; offset < appended.endOffset(); offset++) {
            remember(offset, moment, starts);
        }
        kept.stored(appended.endOffset(), encoded.length, moment.clockMillis());
        end = appended.endOffset();
        endsTransaction = batch.header().endsTransaction();
        bound = bound.max(batch.header().endLsn());
        world.totals.events += batch.size();
    }

    private void remember(long offset, Moment moment, Function<SeenEvent, OptionalLong> starts) {
        SeenEvent event = SeenEvent.of(line(offset));
        events.add(event);
        appendedNanos.add(moment.stampedNanos());
        appendedMillis.add(moment.clockMillis());
        if (!event.repetition().isEmpty()
                && repetitions.appended(event, offset, starts.apply(event), moment.clockMillis())) {
            world.totals.repetitions++;
        }
    }

    private void refused(byte[] batch, Reply reply) {
        if (reply instanceof Reply.Duplicate) {
            world.totals.duplicates++;
        } else if (reply instanceof Reply.Mismatch mismatch) {
            boolean overlaps = SabotagedEntry.overlaps(BatchCodec.header(batch), mismatch.last());
            world.totals.partialOverlaps += overlaps ? 1 : 0;
            world.totals.holes += overlaps ? 0 : 1;
        }
    }

    /** The replicator of some leader begins to read. */
    void readAnew() {
        world.totals.reconnects++;
        world.totals.midTransactionRestarts += endsTransaction ? 0 : 1;
    }

    private void compare(EventBatch batch, long base) {
        List<String> expected = source.expected();
        List<String> lines = lines(batch);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            int at = Math.toIntExact(base + i);
            if (at >= expected.size() || !line.equals(expected.get(at))) {
                throw new AssertionError("offset " + at + " of the stream: expected "
                        + (at < expected.size() ? expected.get(at) : "nothing yet") + ", but got " + line);
            }
        }
    }

    /** One replica's stream as it is stored, from its first batch to its end; all replicas' must be the same bytes. */
    List<byte[]> check(MachineView view) {
        List<byte[]> batches = new ArrayList<>();
        StreamState stream = view.stream(SimulatedSource.NAME).orElseThrow();
        assertThat(stream.end()).as("end of a replica's stream").isEqualTo(end);
        assertThat(stream.earliest()).as("start of a replica's stream").isEqualTo(earliest);
        for (long offset = earliest; offset < stream.end(); ) {
            StoredBatch stored = view.batchAt(stream.id(), offset).orElseThrow();
            assertThat(stored.baseOffset()).as("offsets are dense").isEqualTo(offset);
            compare(BatchCodec.decode(stored.encoded()), offset);
            batches.add(stored.encoded());
            offset = stored.endOffset();
        }
        return batches;
    }
}
