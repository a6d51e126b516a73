package dev.penstock.broker.features.archives.answers;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.archives.answers.Answer.Step;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Attempt;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Cut;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Table;
import dev.penstock.broker.features.archives.answers.TableBackfills.Run;
import dev.penstock.broker.features.archives.sql.RowRules;
import dev.penstock.sinks.types.archive.ArchiveBackfills;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Says for each table of an archive what it can answer, and which backfills are due. Immutable, and pure once it is made. */
public final class Answers {

    /** The rate of each backfill, and how many run at once. Together they read less than a verification does by default. */
    static final int ROWS_PER_SECOND = 5_000;

    static final int MOST_RUNNING = 4;

    /** Tables that still have answers leave the other places to those that have none. */
    static final int MOST_RUNNING_FOR_REPEATS = 2;

    /** The stream must still list a backfill when its file is written, and it lists 1,128. */
    private static final int MOST_UNARCHIVED = 1_000;

    /** A backfill that has failed would mostly fail again, unless an operator acts. */
    static final long AFTER_FAILURE_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** The time from the start of a backfill that a migration or a gap has overtaken to the start of the next. */
    private static final ExponentialBackoff AFTER_OVERTAKEN = new ExponentialBackoff(2_000, 3, AFTER_FAILURE_MILLIS);

    /** After this many in a row, which take more than half an hour, it is no longer one deployment. */
    static final int MOST_OVERTAKEN = 8;

    /**
     * @param everyMillis 0 if the archive takes no backfills
     * @param mayStart false while the rows could not be read, or would only pile up in the stream
     */
    record Schedule(long everyMillis, boolean mayStart, long nowMillis) {}

    private record Next(Step step, Failure obstacle) {
        static Next of(Step step) {
            return new Next(step, Failure.NONE);
        }
    }

    private record Planned(int tableId, Answer answer) {}

    private final Observation now;
    private final Schedule schedule;
    private final long revision;
    private final boolean isStored;
    private final AnswerRecord record;
    private final List<Planned> tables;

    Answers(Observation now, Schedule schedule, SinkRecord stored, Cut goneFiles) {
        Optional<AnswerRecord> was = AnswerRecord.of(stored);
        this.now = now;
        this.schedule = schedule;
        this.revision = stored.revision();
        this.record = now.advance(was, goneFiles);
        this.isStored = was.equals(Optional.of(record));
        this.tables = now.tables().stream()
                .map(version -> new Planned(version.tableId(), answer(version)))
                .toList();
    }

    public static Answers of(MachineView view, GroupState archive, long wallMillis) {
        return of(view, archive, Cut.NONE, wallMillis);
    }

    static Answers of(MachineView view, GroupState archive, Cut goneFiles, long wallMillis) {
        boolean mayStart = !archive.paused()
                && SinkFields.of(archive.config()).failingSinceWallMillis() == 0
                && view.source(archive.streamId())
                        .filter(source -> source.phase() == SourceState.Phase.READY
                                && !view.pausedSources().contains(source.name()))
                        .isPresent();
        long everyMillis = takesBackfills(view, archive) ? ArchiveBackfills.everyMillis(archive.config()) : 0;
        return new Answers(
                Observation.of(view, archive),
                new Schedule(everyMillis, mayStart, wallMillis),
                view.record(archive, SinkRecord.Kind.ANSWERS),
                goneFiles);
    }

    static boolean takesBackfills(MachineView view, GroupState group) {
        return ArchiveBackfills.everyMillis(group.config()) > 0
                && view.source(group.streamId()).isPresent();
    }

    /** Returns whether the alert of an archive reports the failure of a backfill, so that it needs no other. */
    public static boolean answersFor(MachineView view, BackfillState backfill) {
        return backfill.where().isEmpty()
                && view.group(backfill.groupId())
                        .filter(group -> takesBackfills(view, group))
                        .isPresent();
    }

    /** Names a table that is about to get answers, which a wait includes. Throws {@link Refused} if one has failed to. Any key may see the texts. */
    public static Optional<String> awaited(MachineView view, GroupState group, long wallMillis) {
        if (!takesBackfills(view, group)) {
            return Optional.empty();
        }
        Optional<Answer> lacking = of(view, group, wallMillis).tables().stream()
                .filter(one -> !one.isAnswered() && one.step() != Step.USELESS)
                .min(Comparator.comparing(one -> one.step() == Step.FAILED));
        if (lacking.filter(one -> one.step() == Step.FAILED).isPresent()) {
            throw new Refused(
                    ErrorCode.WAIT_FAILED,
                    "the archive lacks the rows of " + lacking.get().table().text() + "; penstock sinks show "
                            + group.name() + " says why");
        }
        return lacking.map(
                one -> "the archive needs a backfill of " + one.table().text());
    }

    /** Returns the published tables, by name. */
    public List<Answer> tables() {
        return tables.stream().map(Planned::answer).toList();
    }

    private Table table(int id) {
        return Objects.requireNonNull(record.tables().get(id));
    }

    private Answer answer(TableVersion version) {
        Table table = table(version.tableId());
        Optional<RowRules.Obstacle> obstacle = RowRules.obstacle(now.shown().apply(version));
        if (obstacle.isPresent()) {
            return new Answer(
                    version.name(),
                    OptionalLong.empty(),
                    obstacle.get().cause(),
                    OptionalLong.empty(),
                    Step.USELESS,
                    Failure.of(obstacle.get().cause() + "; " + obstacle.get().cure()));
        }
        Next next = next(version, table);
        List<AnswerRecord.Base> bases = table.bases();
        String reason = table.cut().equals(Cut.NONE)
                ? Observation.NO_BACKFILL
                : table.cut().reason();
        return new Answer(
                version.name(),
                bases.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(bases.getFirst().fromMillis()),
                bases.isEmpty() ? reason : "",
                bases.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(bases.getLast().fromMillis()),
                next.step,
                next.obstacle);
    }

    private Next next(TableVersion version, Table table) {
        List<Run> runs = now.backfills().of(version.tableId());
        if (runs.stream().anyMatch(run -> willHelp(run, table))) {
            return Next.of(Step.RUNNING);
        }
        boolean isRecent = !table.bases().isEmpty()
                && schedule.nowMillis - table.bases().getLast().fromMillis() < schedule.everyMillis;
        if (schedule.everyMillis == 0 || isRecent) {
            return Next.of(Step.NONE);
        }
        // A group has one backfill of a table at a time, and an operator's must not be canceled.
        if (runs.stream()
                .anyMatch(run -> isOwnAndOpen(run) && !run.state().where().isEmpty())) {
            return Next.of(Step.DELAYED);
        }
        return table.attempt().count() == 0 ? Next.of(Step.DUE) : afterUselessAttempt(version, table, runs);
    }

    /** The backfill of another group counts too, unless that group can hold it up. */
    private boolean willHelp(Run run, Table table) {
        if (!now.backfills().isWholeAfter(run, table.cut()) || run.id() <= table.lastBaseId()) {
            return false;
        }
        return run.isDone()
                || isOwnAndOpen(run)
                || (run.state().phase() == Phase.RUNNING && !run.state().paced());
    }

    private boolean isOwnAndOpen(Run run) {
        return run.state().groupId() == now.sinkId() && !run.state().phase().isOver();
    }

    private Next afterUselessAttempt(TableVersion version, Table table, List<Run> runs) {
        Attempt last = table.attempt();
        long sinceMillis = schedule.nowMillis - last.startedMillis();
        Optional<Run> listed =
                runs.stream().filter(run -> run.id() == last.id()).findFirst();
        boolean isOvertaken = last.first() < table.cut().offset()
                || listed.filter(run -> !now.backfills().isWholeAfter(run, table.cut()))
                        .isPresent()
                || now.versions().stored(version.number()).orElseThrow().wallMillis() > last.startedMillis();
        if (sinceMillis >= (isOvertaken ? AFTER_OVERTAKEN.delayMillis(last.count()) : AFTER_FAILURE_MILLIS)) {
            return Next.of(Step.DUE);
        }
        if (isOvertaken && last.count() < MOST_OVERTAKEN) {
            return Next.of(Step.DELAYED);
        }
        return new Next(Step.FAILED, causeOf(listed.map(Run::state), isOvertaken));
    }

    private static Failure causeOf(Optional<BackfillState> last, boolean isOvertaken) {
        if (last.filter(one -> one.phase() == Phase.FAILED).isPresent()) {
            return Failure.of("its backfill has failed: ")
                    .then(PlainTexts.note(last.get().reason()));
        }
        if (isOvertaken) {
            return Failure.of("migrations keep changing it before its backfill is done");
        }
        return Failure.of(last.isPresent() ? "its backfill was canceled" : "its backfill has failed or was canceled");
    }

    /** Returns what the leader has to propose, in one entry. */
    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        if (!isStored) {
            commands.add(
                    new GroupCommand.RecordSink(now.sinkId(), SinkRecord.Kind.ANSWERS, revision, record.encoded()));
        }
        if (schedule.everyMillis == 0) {
            return commands;
        }
        List<Run> overtaken = tables.stream()
                .flatMap(one -> now.backfills().of(one.tableId).stream()
                        .filter(run -> shouldCancel(run, table(one.tableId).cut())))
                .toList();
        overtaken.forEach(run ->
                commands.add(new BackfillCommand.ChangeBackfill(run.state().streamId(), run.id(), Phase.CANCELED, "")));
        List<String> next = schedule.mayStart ? nextTables(overtaken) : List.of();
        if (!next.isEmpty()) {
            commands.add(new BackfillCommand.BackfillForGroup(now.sinkId(), next, "", ROWS_PER_SECOND, false));
        }
        return commands;
    }

    /** A version can come without an event. Then the next backfill counts only if this one has stored a row before it. */
    private boolean shouldCancel(Run run, Cut cut) {
        return isOwnAndOpen(run)
                && run.state().where().isEmpty()
                && !now.backfills().isWholeAfter(run, cut)
                && now.end() > run.span().first();
    }

    /** Tables without answers come first, and then those with the oldest backfill. */
    private List<String> nextTables(List<Run> canceled) {
        List<Run> all = now.backfills().all();
        if (all.stream().filter(run -> run.span().end() > now.archived()).count() >= MOST_UNARCHIVED) {
            return List.of();
        }
        long running = all.stream()
                .filter(run -> isOwnAndOpen(run) && run.state().phase() == Phase.RUNNING && !canceled.contains(run))
                .count();
        List<Answer> due = tables().stream()
                .filter(one -> one.step() == Step.DUE)
                .sorted(Comparator.comparingLong(one -> one.backfilledMillis().orElse(0)))
                .toList();
        List<String> next = new ArrayList<>();
        for (Answer one : due) {
            if (running + next.size() < (one.isAnswered() ? MOST_RUNNING_FOR_REPEATS : MOST_RUNNING)) {
                next.add(one.table().text());
            }
        }
        return next;
    }
}
