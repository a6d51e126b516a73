package dev.penstock.broker.features.archives.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.archives.answers.Answer.Step;
import dev.penstock.broker.features.archives.answers.AnswerRecord.Cut;
import dev.penstock.broker.features.archives.answers.TableBackfills.Run;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A model of a stream, in which each look is that of a new leader, because only the stored record passes from one to the next. */
class AnswersTest {

    private static final int SINK = 7;
    private static final ColumnType INT = ColumnType.builtIn(23, "int4", "integer", -1);
    private static final ColumnType BIGINT = ColumnType.builtIn(20, "int8", "bigint", -1);
    private static final Duration MONTH = Duration.ofDays(30);

    private final List<StreamTables.Stored> versions = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final List<String> started = new ArrayList<>();
    private SinkRecord stored = new SinkRecord(0, new byte[0]);
    private Duration every = MONTH;
    private Cut goneFiles = Cut.NONE;
    private boolean mayStart = true;
    private long nowMillis = 1_000_000;
    private long lastId;
    private long end;
    private long archived;
    private int epoch = 1;
    private long afterGap;
    private long lost;
    private long transform;

    @Test
    void shouldAnswerFromTheEndOfABackfillOnceItsFileIsWritten() {
        table(1, "t", INT);
        assertThat(look().getFirst().reason()).isEqualTo(Observation.NO_BACKFILL);

        long done = finish();
        assertThat(look()).singleElement().returns(false, Answer::isAnswered).returns(Step.RUNNING, Answer::step);
        archived = end;

        assertThat(look().getFirst().fromMillis()).hasValue(done);
        assertThat(answers().commands()).isEmpty();
        assertThat(started).containsExactly("public.t");
    }

    @Test
    void shouldTakeAnotherBackfillOnlyAfterWhatEndsTheAnswers() {
        answered("t");
        table(1, "renamed", INT);
        assertThat(look().getFirst().isAnswered()).isTrue();
        assertThat(started).isEmpty();

        assertCured("type_changed", () -> table(1, "renamed", BIGINT));
        assertCured("gap", () -> {
            epoch++;
            afterGap = ++end;
        });
        assertCured("before they were archived", () -> lost++);
        assertCured("transform", () -> transform++);
        assertCured("expired", () -> goneFiles = new Cut(end, KeptFiles.REASON));
    }

    private void assertCured(String reason, Runnable cause) {
        started.clear();
        cause.run();
        assertThat(look().getFirst().reason()).contains(reason);
        long done = finishAndArchive();
        assertThat(look().getFirst().fromMillis()).hasValue(done);
        assertThat(started).hasSize(1);
    }

    @Test
    void shouldRepeatForSevenYearsAndRememberWhatTheStreamForgets() {
        long first = answered("t");
        List<Run> all = new ArrayList<>();
        for (int month = 0; month < 84; month++) {
            runs.clear();
            pass(MONTH.minusSeconds(1));
            assertThat(look().getFirst().step()).isEqualTo(Step.NONE);
            pass(Duration.ofSeconds(1));
            look();
            finishAndArchive();
            assertThat(look().getFirst().fromMillis()).hasValue(first);
            all.addAll(runs);
        }
        assertThat(started).hasSize(84);
        assertThat(stored.value().length).isLessThan(300);

        goneFiles = new Cut(all.get(40).span().first(), KeptFiles.REASON);

        assertThat(look().getFirst().fromMillis().orElseThrow())
                .isBetween(all.get(40).fromMillis(), all.get(52).fromMillis());
    }

    @Test
    void shouldTryAFailedBackfillOnceADayEvenIfTheStreamForgetsIt() {
        table(1, "t", INT);
        look();
        change(runs.getLast().id(), Phase.FAILED, "GRANT SELECT");
        assertThat(look().getFirst().obstacle().whole()).contains("GRANT SELECT");

        runs.clear();
        pass(Duration.ofHours(23));
        assertThat(look().getFirst().step()).isEqualTo(Step.FAILED);
        assertThat(started).hasSize(1);

        pass(Duration.ofHours(1));
        look();
        assertThat(started).hasSize(2);
    }

    @Test
    void shouldStartNothingThatCannotHelp() {
        version(new TableVersion(1, 1, name("log"), List.of(new TableColumn(1, "id", INT)), List.of()));

        assertThat(look().getFirst().obstacle().whole()).contains("no key", "give it a primary key");
        assertThat(started).isEmpty();

        table(1, "log", INT);
        look();
        assertThat(started).containsExactly("public.log");
    }

    @Test
    void shouldCancelWhatAMigrationHasOvertakenAndSlowDownIfThatGoesOn() {
        table(1, "t", INT);
        for (int minute = 0; minute < 120; minute++) {
            look();
            pass(Duration.ofMinutes(1));
            table(1, "t", minute % 2 == 0 ? BIGINT : INT);
        }

        assertThat(look().getFirst().obstacle().whole()).contains("migrations keep changing it");
        assertThat(runs)
                .hasSizeBetween(Answers.MOST_OVERTAKEN, 12)
                .allMatch(run -> run.state().phase() == Phase.CANCELED);
    }

    @Test
    void shouldReadFewTablesAtOnceAndKeepPlacesForThoseWithoutAnswers() {
        IntStream.rangeClosed(1, 6).forEach(id -> table(id, "t" + id, INT));
        look();
        look();
        assertThat(started).hasSize(Answers.MOST_RUNNING);
        finishAndArchive();
        look();
        finishAndArchive();
        assertThat(look()).allMatch(Answer::isAnswered);

        started.clear();
        pass(MONTH);
        look();
        table(7, "newer", INT);
        look();

        assertThat(started).containsExactly("public.t1", "public.t2", "public.newer");
    }

    @Test
    void shouldUseTheBackfillOfAnotherGroupUnlessItHasACondition() {
        table(1, "t", INT);
        table(2, "u", INT);
        begin("public.t", "", SINK + 1);
        begin("public.u", "id > 5", SINK + 1);

        look();

        assertThat(started).containsExactly("public.u");
    }

    @Test
    void shouldNotGiveATableTheBackfillOfTheOneThatHadItsName() {
        answered("t");
        table(1, "t_old", INT);
        table(2, "t", INT);

        assertThat(look()).extracting(Answer::isAnswered).containsExactly(false, true);
        assertThat(started).containsExactly("public.t");
    }

    @Test
    void shouldOnlyShowTheAnswersWhileItIsOffOrCannotWrite() {
        table(1, "t", INT);
        table(2, "u", INT);
        begin("public.t", "", 0);
        finishAndArchive();

        every = Duration.ZERO;
        assertThat(look()).extracting(Answer::isAnswered).containsExactly(true, false);
        every = MONTH;
        mayStart = false;
        assertThat(look()).extracting(Answer::step).containsExactly(Step.NONE, Step.DUE);
        assertThat(started).isEmpty();
    }

    @Test
    void shouldKeepItsStoredForm() {
        TreeMap<Integer, AnswerRecord.Table> tables = new TreeMap<>();
        tables.put(
                5,
                new AnswerRecord.Table(
                        new Cut(6, "a"),
                        List.of(new AnswerRecord.Base(7, 8, 9)),
                        new AnswerRecord.Attempt(10, 11, 12, 13)));
        AnswerRecord record = new AnswerRecord(new AnswerRecord.Seen(1, 2, 3, 4), new Cut(14, "b"), tables);
        byte[] bytes =
                HexFormat.of().parseHex("01020304" + "0201610162" + "0e01" + "01" + "050600" + "01070809" + "0a0b0c0d");

        assertThat(record.encoded()).isEqualTo(bytes);
        assertThat(AnswerRecord.of(new SinkRecord(1, bytes))).hasValue(record);
    }

    private long answered(String table) {
        table(1, table, INT);
        look();
        long done = finishAndArchive();
        look();
        started.clear();
        return done;
    }

    private static TableName name(String table) {
        return new TableName("public", table);
    }

    private void table(int id, String name, ColumnType key) {
        version(new TableVersion(
                versions.size() + 1, id, name(name), List.of(new TableColumn(1, "id", key)), List.of("id")));
    }

    private void version(TableVersion version) {
        versions.add(new StreamTables.Stored(version, ++end, 0, nowMillis));
        end++;
    }

    private void pass(Duration time) {
        nowMillis += time.toMillis();
    }

    private void begin(String table, String where, int group) {
        TableName name = TableName.parse(table);
        BackfillState state = BackfillState.begun(1, ++lastId, name.schema(), name.table(), where, 0, nowMillis);
        runs.add(new Run(state.forGroup(group), new BackfillSpan(end, BackfillSpan.OPEN), 0));
    }

    private void change(long id, Phase to, String reason) {
        runs.replaceAll(run -> run.id() == id ? new Run(run.state().with(to, reason, nowMillis), run.span(), 0) : run);
    }

    /** Ends all running backfills, and returns the time. */
    private long finish() {
        pass(Duration.ofMinutes(1));
        end += 100;
        runs.replaceAll(run -> run.state().phase().isOver()
                ? run
                : new Run(
                        run.state().with(Phase.DONE, "", nowMillis),
                        new BackfillSpan(run.span().first(), end),
                        nowMillis));
        return nowMillis;
    }

    private long finishAndArchive() {
        long done = finish();
        archived = end;
        return done;
    }

    private Answers answers() {
        StreamTables tables = new StreamTables(0, versions);
        Observation now = new Observation(
                SINK,
                new AnswerRecord.Seen(tables.lastNumber(), epoch, lost, transform),
                tables,
                UnaryOperator.identity(),
                new TableBackfills(tables, runs),
                0,
                archived,
                end,
                () -> afterGap);
        return new Answers(now, new Answers.Schedule(every.toMillis(), mayStart, nowMillis), stored, goneFiles);
    }

    /** Applies what the leader proposes, and returns what it has seen before. */
    private List<Answer> look() {
        Answers answers = answers();
        for (Command command : answers.commands()) {
            switch (command) {
                case GroupCommand.RecordSink record -> stored = new SinkRecord(record.revision() + 1, record.value());
                case BackfillCommand.ChangeBackfill change -> change(change.id(), change.to(), "");
                case BackfillCommand.BackfillForGroup start -> {
                    assertThat(start.rowsPerSecond()).isEqualTo(Answers.ROWS_PER_SECOND);
                    start.tables().forEach(table -> begin(table, start.where(), start.groupId()));
                    started.addAll(start.tables());
                }
                default -> throw new AssertionError(command);
            }
        }
        return answers.tables();
    }
}
