package dev.penstock.broker.features.destinations.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.broker.features.destinations.MemorySinkType;
import dev.penstock.broker.features.destinations.copies.TableState.Phase;
import dev.penstock.expressions.transforms.Migrations;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CausesTest {

    private final Migrations history = new Migrations().run("create t id state name; create u id state");
    private final CopyRecord current = Copies.causes(history, true, Copies.MARKS, Map.of())
            .first()
            .after(new Cause.Compared(1, Cause.Outcome.EQUAL, "", true, 5), new TableState.Moment(2, 1));

    @ParameterizedTest
    @CsvSource({
        "add t x, CURRENT, CURRENT",
        "rename t name title, CURRENT, STALE",
        "drop t name, CURRENT, STALE",
        "move t v, CURRENT, STALE",
        "doubt t name title, STALE, STALE",
        "drop t state, STALE, STALE",
        "swap t state name, STALE, STALE"
    })
    void shouldMakeATableStaleUnlessItsMigrationIsHarmless(String migration, Phase inPostgres, Phase inAnIndex) {
        history.run(migration);

        assertThat(phases(Copies.causes(history, true, Copies.MARKS, Map.of())))
                .containsExactly(inPostgres, Phase.CURRENT);
        assertThat(phases(Copies.causes(history, false, Copies.MARKS, Map.of())))
                .containsExactly(inAnIndex, Phase.CURRENT);
    }

    @ParameterizedTest
    @EnumSource
    void shouldMakeAllTablesStaleWhenTheSinkChanges(Mark changed) {
        List<Long> marks =
                Stream.of(Mark.values()).map(mark -> mark == changed ? 1L : 0L).toList();

        assertThat(phases(Copies.causes(history, true, marks, Map.of()))).containsExactly(Phase.STALE, Phase.STALE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*.*", "*.t,*.u"})
    void shouldLeaveTheTablesOfAMirrorCurrentWhenItNamesThem(String tables) {
        CopyRecord before = ofMirror(List.of())
                .first()
                .after(new Cause.Compared(1, Cause.Outcome.EQUAL, "", true, 5), new TableState.Moment(2, 1));

        CopyRecord after = ofMirror(List.of(tables.split(",", -1))).advance(before);

        assertThat(after.tables().values()).map(TableState::phase).containsExactly(Phase.CURRENT, Phase.CURRENT);
        assertThat(after).isEqualTo(before);
    }

    private Causes ofMirror(List<String> tables) {
        GroupState sink = GroupState.created(
                7, "copy", 1, 1, 0, new GroupConfig.Builder().tables(tables).build(), new StartPosition.Earliest(), 0);
        return new Causes(
                new CopyPlan(sink, new CopyTraits(true, false, true, false, false), Map.of(), history.stored()),
                Mark.all(sink, new MemorySinkType(), Optional.empty()),
                0,
                new Written(0, 0, 0, Map.of()),
                Map.of(),
                Copies.NOW);
    }

    @Test
    void shouldMarkASkippedEventAndFillANewTable() {
        history.run("create w id state");

        assertThat(phases(Copies.causes(history, true, Copies.MARKS, Map.of(2, 1L))))
                .containsExactly(Phase.CURRENT, Phase.STALE, Phase.FILLING);
    }

    @ParameterizedTest
    @CsvSource({"0, NONE", "1, POSSIBLE"})
    void shouldLookForSurplusRowsOfANewTableOnlyInARestoredCluster(long restore, SourceTables.Surplus surplus) {
        history.run("create w id state");
        CopyPlan plain =
                Copies.status(history, false, 0, Optional.empty(), Copies.NOW).plan();
        List<Long> marks = Stream.of(Mark.values())
                .map(mark -> mark == Mark.RESTORE ? restore : 0)
                .toList();

        CopyRecord next =
                new Causes(plain, marks, 1, new Written(0, 0, 0, Map.of()), Map.of(), Copies.NOW).advance(current);

        assertThat(next.tables().get(3).surplus()).isEqualTo(surplus);
    }

    @Test
    void shouldKeepItsStoredBytes() {
        CopyRecord record = new CopyRecord(List.of(1L), current.tables(), List.of("n"), 9, Optional.empty())
                .allStale("why", Copies.NOW)
                .after(new Cause.Compared(1, Cause.Outcome.UNFINISHED, "no", true, 0), new TableState.Moment(2, 2));

        assertThat(HexFormat.of().formatHex(CopyRecordCodec.encode(record)))
                .isEqualTo("01000000000000000101016e09" + "020202000001010003776879010001d00f0100026e6f0104050200"
                        + "0402040000010101010001d00f01020104050200");
        assertThat(CopyRecordCodec.decode(CopyRecordCodec.encode(record))).isEqualTo(record);
    }

    @Test
    void shouldKeepTheStoredBytesOfTargetsAndCursors() {
        CopyRecord record = new CopyRecord(
                        List.of(),
                        current.tables().headMap(2),
                        List.of(),
                        0,
                        current.targets().map(all -> all.with(Map.of("t", new WrittenTargets.Target(true, 1)))))
                .after(new Cause.Advanced(1, new TableState.Cursor(List.of("k"), 3, 4)), Copies.NOW);

        assertThat(HexFormat.of().formatHex(CopyRecordCodec.encode(record)))
                .isEqualTo("000000" + "000000000000000001000101740102" + "02000101016b0304" + "0102000000050200");
    }

    @Test
    void shouldTakeOverARecordWithoutTargetsAndDoubtNothing() {
        CopyRecord upgraded =
                Copies.causes(history, true, Copies.MARKS, Map.of()).advance(current.withTargets(Optional.empty()));

        assertThat(upgraded.tables()).isEqualTo(current.tables());
        assertThat(upgraded.targets().orElseThrow().isInherited()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDoubtTheTableOfAPartitionThatLosesItsAncestorsBeforeItLeaves(boolean seesEachVersion) {
        List<TableVersion> versions =
                List.of(partition(1, 1, 1), partition(2, 0, 1), partition(3, 0, TableOrigin.Terms.UNPUBLISHED));
        CopyRecord record = causesOf(versions.subList(0, 1))
                .first()
                .after(new Cause.Compared(1, Cause.Outcome.EQUAL, "", true, 0), Copies.NOW);
        Causes last = causesOf(versions);

        record = last.advance(seesEachVersion ? causesOf(versions.subList(0, 2)).advance(record) : record);

        assertThat(last.advance(record)).isEqualTo(record);
        assertThat(new CopyStatus(last.plan(), record, true, Copies.NOW, Map.of()).due())
                .extracting(table -> table.name().table())
                .contains("whole");
    }

    private static TableVersion partition(int number, int wholes, long membership) {
        TableOrigin origin = new TableOrigin(
                Lsn.ZERO,
                0,
                0,
                1,
                2,
                List.of(),
                0,
                false,
                0,
                0,
                0,
                TableOrigin.Partitions.NONE,
                new TableOrigin.Terms(membership, Map.of(), wholes, 0));
        return new TableVersion(
                number,
                1,
                TableVersion.State.LIVE,
                new TableName("s", "part"),
                Collections.nCopies(wholes, new TableVersion.Ancestor(1, new TableName("s", "whole"))),
                List.of(),
                List.of(),
                TableVersion.ReplicaIdentity.FULL,
                List.of(),
                0,
                List.of(),
                origin);
    }

    private static Causes causesOf(List<TableVersion> versions) {
        GroupState sink = StoredSink.unsaved("copy", "main", 1, new GroupConfig.Builder().build())
                .group();
        CopyPlan plan = new CopyPlan(
                sink,
                new CopyTraits(true, true, true, false, false),
                Map.of(),
                new StreamTables(
                        versions.size(),
                        versions.stream()
                                .map(one -> new StreamTables.Stored(one, 0, 0, 0))
                                .toList()));
        return new Causes(plan, Copies.MARKS, 1, new Written(0, 0, 0, Map.of()), Map.of(), Copies.NOW);
    }

    private List<Phase> phases(Causes causes) {
        CopyRecord next = causes.advance(current);
        assertThat(causes.advance(next)).as("a second call").isEqualTo(next);
        return next.tables().values().stream().map(TableState::phase).toList();
    }
}
