package dev.penstock.broker.engine.sinks.archive;

import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.events.StreamRulesCache;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.FileWriter;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamName;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the events of a sink's stream into the files of one range. It leaves the shared cache of batches alone. One thread. */
final class FileBuilder implements Closeable {

    /** One call renders this much, so that it does not keep a view or the turn of large events for long. */
    private static final long BUDGET_BYTES = 4 << 20;

    private final StoredTransforms transforms = new StoredTransforms();
    private final StreamRulesCache rules = new StreamRulesCache();
    private final FileWriter writer;
    private final long from;
    private final long firstStampMillis;

    /** @param from a stored offset at which the stream has an event */
    FileBuilder(MachineView view, StreamState stream, long from, Optional<ArchiveFile> last, Scratch scratch)
            throws IOException {
        LogBatch batch = LogBatch.read(view, stream.id(), from).orElseThrow();
        int first = (int) (from - batch.baseOffset());
        long earlierMicros = last.filter(file -> file.to() == from)
                .map(file -> file.commits().latestMicros())
                .orElseGet(() -> Positions.latestCommitBefore(view, stream, from));
        this.from = from;
        this.firstStampMillis = batch.stampMillis();
        this.writer = new FileWriter(
                scratch,
                from,
                first == 0 ? batch.header().previous() : batch.columns().position(first - 1),
                earlierMicros);
    }

    FileWriter writer() {
        return writer;
    }

    /** Returns the log time at which its first event was stored. */
    long firstStampMillis() {
        return firstStampMillis;
    }

    /** Adds some batches that begin before an offset, and none once the file has this size. */
    void addSome(MachineView view, GroupState sink, long to, long maxBytes) throws IOException {
        StreamRules shown = rules.of(view, sink, transforms.of(sink).columns());
        for (StreamTables.Stored stored : view.tables(sink.streamId()).all()) {
            if (stored.version().number() > writer.lastVersion()) {
                writer.add(new StreamTables.Stored(
                        shown.shown(stored.version()), stored.offset(), 0, stored.wallMillis()));
            }
        }
        EventRenderer renderer = EventRenderer.forGroup(view, sink, transforms);
        for (long spent = 0; spent < BUDGET_BYTES && writer.next() < to && writer.bytes() < maxBytes; ) {
            LogBatch batch = LogBatch.read(view, sink.streamId(), writer.next()).orElseThrow();
            List<EventSubject> subjects = batch.header().subjects().stream()
                    .map(subject -> withShownKey(subject, shown))
                    .toList();
            while (writer.next() < batch.endOffset()) {
                int i = (int) (writer.next() - batch.baseOffset());
                byte[] json = renderer.render(batch, writer.next()).json();
                writer.add(batch.header(), skeleton(batch, i, subjects), batch.isDuplicate(i), json);
                spent += json.length;
            }
        }
    }

    /** A key of which a column is hidden counts as none. */
    private static EventSubject withShownKey(EventSubject subject, StreamRules shown) {
        boolean hidesKey = subject.kind() == EventSubject.Type.TABLE
                && !shown.written().rules().isEmpty()
                && shown.of(subject)
                        .filter(table -> subject.keyColumns().stream()
                                .anyMatch(column -> table.masks(column)
                                        || table.shownName(column).isEmpty()))
                        .isPresent();
        return hidesKey ? subject.withoutKey() : subject;
    }

    /** The hash of a hidden key is left out, because its value could be guessed from it. */
    private static ChangeEvent skeleton(LogBatch batch, int i, List<EventSubject> subjects) {
        EventBatch.Columns columns = batch.columns();
        EventSubject subject = subjects.get(columns.subject(i));
        boolean hasKey = subject.keyColumns().size()
                == batch.header()
                        .subjects()
                        .get(columns.subject(i))
                        .keyColumns()
                        .size();
        return new ChangeEvent.Builder(columns.position(i), columns.action(i), subject)
                .commitMicros(columns.commitMicros(i))
                .xid(columns.xid(i))
                .keyHash(hasKey ? columns.keyHash(i) : 0)
                .oldKeyHash(hasKey ? columns.oldKeyHash(i) : 0)
                .barrier(columns.barrier(i))
                .sendOptions(columns.messages().of(i))
                .build();
    }

    /** Returns what the description tells beside the events. */
    FileWriter.Context context(MachineView view, StreamState stream, String history, ArchiveFile.Predecessors before) {
        List<ArchiveFile.Backfill> backfills = new ArrayList<>();
        for (BackfillState one : view.backfills(stream.id())) {
            view.span(one)
                    .filter(span -> one.where().isEmpty() && span.end() >= from && span.end() <= writer.next())
                    .ifPresent(span -> backfills.add(new ArchiveFile.Backfill(
                            new TableName(one.schema(), one.table()),
                            stream.shown(span.first()),
                            stream.shown(span.end()))));
        }
        return new FileWriter.Context(
                history, StreamName.parse(stream.name()).origin(), before, stream.numbering(), backfills);
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
