package dev.penstock.broker.features.archives.answers;

import dev.penstock.broker.engine.events.StartLookup;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.events.StreamRulesCache;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Attempt;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Base;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Cut;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Seen;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Table;
import dev.penstock.broker.features.archives.answers.TableBackfills.Run;
import dev.penstock.broker.features.archives.sql.RowRules;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * What the applied state says about an archive at one moment. Offsets are stored ones. Pure, but {@code afterLastGap} can read the view.
 *
 * @param shown gives a version as the archive has it, without its hidden columns
 * @param first the offset at which the archive begins in its present target
 * @param archived the offset up to which it has files
 * @param end that of the stream
 */
record Observation(
        int sinkId,
        Seen seen,
        StreamTables versions,
        UnaryOperator<TableVersion> shown,
        TableBackfills backfills,
        long first,
        long archived,
        long end,
        LongSupplier afterLastGap) {

    static final String NO_BACKFILL = "the archive has no backfill of it";

    private static final int FIRST_EPOCH = 1;
    private static final long SEARCH_CACHE_BYTES = 1 << 20;

    static Observation of(MachineView view, GroupState sink) {
        StreamState stream = view.stream(sink.streamId()).orElseThrow();
        StreamTables versions = view.tables(stream.id());
        int epoch = view.source(stream.id()).map(SourceState::epoch).orElse(FIRST_EPOCH);
        CRC32C transform = new CRC32C();
        transform.update(sink.config().settings().get(GroupConfig.TRANSFORM_TAG));
        List<Run> runs = view.backfills(stream.id()).stream()
                .flatMap(one -> view.span(one).map(span -> new Run(one, span, fromMillis(view, one, span))).stream())
                .toList();
        return new Observation(
                sink.id(),
                new Seen(versions.lastNumber(), epoch, sink.losses().atMost(), transform.getValue()),
                versions,
                new StreamRulesCache()
                        .of(view, sink, new StoredTransforms().of(sink).columns())::shown,
                new TableBackfills(versions, runs),
                ArchiveProgress.of(view.record(sink, SinkRecord.Kind.ARCHIVE))
                        .first()
                        .map(ArchiveFile::from)
                        .orElse(sink.readPosition()),
                sink.readPosition(),
                stream.end(),
                () -> new StartLookup(new BatchCache(SEARCH_CACHE_BYTES))
                        .ofPosition(view, stream, SourcePosition.firstOf(epoch, Lsn.ZERO)));
    }

    /** A query compares its time with the clock of the database, which the last rows have. An empty table has only that of the leader. */
    private static long fromMillis(MachineView view, BackfillState backfill, BackfillSpan span) {
        long micros = backfill.phase() == BackfillState.Phase.DONE
                ? view.batchTimesAt(backfill.streamId(), span.end() - 1)
                        .map(BatchTimes::maxCommitMicros)
                        .orElse(0L)
                : 0;
        return Math.max(backfill.changedWallMillis(), Math.ceilDiv(micros, 1_000));
    }

    /** Returns the newest version of each table that Postgres publishes, by name. Documents follow from these tables. */
    List<TableVersion> tables() {
        return versions.latest().stream()
                .filter(table -> table.isPublished()
                        && !table.isDerived()
                        && !TableFilter.isWorkTable(
                                table.name().schema(), table.name().table()))
                .sorted(Comparator.comparing(table -> table.name().text()))
                .toList();
    }

    /** Brings a record up to this moment. A second call changes nothing. */
    AnswerRecord advance(Optional<AnswerRecord> stored, Cut goneFiles) {
        AnswerRecord was = stored.orElseGet(
                () -> new AnswerRecord(new Seen(0, FIRST_EPOCH, 0, seen.transform()), Cut.NONE, new TreeMap<>()));
        Cut cut = cutOfAll(was).latest(goneFiles);
        SortedMap<Integer, Table> tables = new TreeMap<>();
        for (TableVersion table : tables()) {
            int id = table.tableId();
            Table known = was.tables().get(id);
            Table migrated = known == null
                    ? afterMigrations(entered(id), id, 0)
                    : afterMigrations(known, id, was.seen().version());
            tables.put(id, afterBackfills(migrated.after(cut), id));
        }
        return new AnswerRecord(seen, cut, tables);
    }

    private Cut cutOfAll(AnswerRecord was) {
        Cut cut = was.cut().latest(new Cut(first, NO_BACKFILL));
        if (seen.epoch() != was.seen().epoch()) {
            cut = cut.latest(new Cut(afterLastGap.getAsLong(), "changes were lost in a gap"));
        }
        if (seen.lost() != was.seen().lost()) {
            cut = cut.latest(new Cut(archived, "the stream has deleted events before they were archived"));
        }
        if (seen.transform() != was.seen().transform()) {
            cut = cut.latest(new Cut(end, "the transform of the archive has changed"));
        }
        return cut;
    }

    private Table entered(int tableId) {
        TableVersion begun = versions.history(tableId).getFirst();
        return RowRules.beginsEmpty(begun)
                ? Table.NEW.with(
                        new Base(0, offsetOf(begun), Math.ceilDiv(begun.origin().micros(), 1_000)))
                : Table.NEW;
    }

    private long offsetOf(TableVersion version) {
        return versions.stored(version.number()).orElseThrow().offset();
    }

    private Table afterMigrations(Table was, int tableId, int lastSeen) {
        Table table = was;
        List<TableVersion> history = versions.history(tableId);
        for (int i = 1; i < history.size(); i++) {
            if (history.get(i).number() > lastSeen) {
                Optional<String> harm = RowRules.harm(shown.apply(history.get(i - 1)), shown.apply(history.get(i)));
                table = harm.isPresent() ? table.after(new Cut(offsetOf(history.get(i)) + 1, harm.get())) : table;
            }
        }
        return table;
    }

    private Table afterBackfills(Table was, int tableId) {
        Table table = was;
        for (Run run : backfills.of(tableId)) {
            Attempt last = table.attempt();
            if (run.state().groupId() == sinkId && run.state().where().isEmpty() && run.id() > last.id()) {
                last = new Attempt(run.id(), run.span().first(), run.state().startedWallMillis(), last.count() + 1);
            }
            if (run.isDone() && backfills.isWholeAfter(run, table.cut())) {
                last = run.id() < last.id() ? last : new Attempt(last.id(), last.first(), last.startedMillis(), 0);
                if (run.span().end() <= archived && run.id() > table.lastBaseId()) {
                    table = table.with(new Base(run.id(), run.span().first(), run.fromMillis()));
                }
            }
            table = table.with(last);
        }
        return table;
    }
}
