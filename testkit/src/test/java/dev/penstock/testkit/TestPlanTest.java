package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Part;
import dev.penstock.testkit.TestTimes.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TestPlanTest {
    private static final int STEP_SECONDS = 500;
    private static final int CORE_SECONDS = 720;
    private static final int SHARD_SECONDS = TestPlan.RUN_SECONDS - TestPlan.TURN_SECONDS - STEP_SECONDS - CORE_SECONDS;
    private static final Row STEP = new Row(new Part(Kind.STEP, "mvn verify"), STEP_SECONDS, "");
    private static final Row CORE = slow("core.PromiseIT", CORE_SECONDS, TestTimes.CORE);
    private static final Row FAULT = new Row(new Part(Kind.MATRIX, "killed-leader"), TestPlan.TURN_SECONDS, "");

    private static Row slow(String name, int seconds, String group) {
        return new Row(new Part(Kind.SLOW, name), seconds, group);
    }

    private static TestPlan plan(List<Row> others) {
        List<Row> rows = new ArrayList<>(List.of(STEP, CORE, FAULT));
        rows.addAll(others);
        return new TestPlan(new TestTimes(rows));
    }

    @Test
    void shouldRunEachRowOnceInACycleAndKeepEachRunShortHoweverManyThereAre() {
        Seed.forEach(Seed.draw(10), seed -> {
            Random random = new Random(seed);
            List<Row> rows = IntStream.range(0, random.nextInt(1, 100))
                    .mapToObj(i -> slow("a.Some" + i + "IT", random.nextInt(1, 300), ""))
                    .toList();
            TestPlan plan = plan(rows);
            long first = random.nextInt(100_000);

            List<List<Row>> runs = LongStream.range(first, first + plan.shards().size())
                    .mapToObj(day -> plan.shard(plan.shardOf(day), day))
                    .toList();

            assertThat(runs).allSatisfy(run -> {
                assertThat(run).contains(STEP, CORE, FAULT);
                assertThat(TestTimes.seconds(run)).isLessThanOrEqualTo(TestPlan.RUN_SECONDS);
            });
            assertThat(runs.stream()
                            .flatMap(List::stream)
                            .filter(rows::contains)
                            .map(Row::part)
                            .sorted())
                    .containsExactlyElementsOf(
                            rows.stream().map(Row::part).sorted().toList());
        });
    }

    @Test
    void shouldAddAShardOnlyWhenTheRowsDoNotFit() {
        Row half = slow("a.HalfIT", SHARD_SECONDS / 2, "");
        Row otherHalf = slow("a.OtherHalfIT", SHARD_SECONDS / 2, "");

        assertThat(plan(List.of(half, otherHalf)).shards()).hasSize(1);
        assertThat(plan(List.of(half, otherHalf, slow("a.ShortIT", 1, ""))).shards())
                .hasSize(2);
    }

    @Test
    void shouldKeepAGroupInOneShard() {
        Row sink = slow("a.KafkaSinkTest", 300, "kafka");
        Row access = slow("b.KafkaAccessTest", 300, "kafka");
        Row other = slow("a.OtherIT", 500, "");

        assertThat(plan(List.of(sink, other, access)).shards()).containsExactly(List.of(sink, access), List.of(other));
    }

    @Test
    void shouldGiveTheFaultsOfTheMatrixTurnsOfTheirOwn() {
        Row other = new Row(new Part(Kind.MATRIX, "full-disks"), 10, "");
        TestPlan plan = plan(List.of(other));

        assertThat(plan.shard(1, 0)).containsExactly(STEP, CORE, FAULT);
        assertThat(plan.shard(1, 1)).containsExactly(STEP, CORE, other);
        assertThat(plan.all(2)).containsExactly(STEP, CORE, FAULT);
    }

    @Test
    void shouldRefuseAClassThatNoRunHasRoomFor() {
        Row tooLong = slow("a.LongIT", SHARD_SECONDS + 1, "");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> plan(List.of(tooLong)))
                .withMessageContaining("a.LongIT");
    }

    @Test
    void shouldChooseEditedClassesAndThoseBesideEditedSources() {
        Row edited = slow("a.EditedIT", 1, "");
        Row beside = slow("b.BesideIT", 1, "");
        TestPlan plan = plan(List.of(edited, slow("a.NeighbourIT", 1, ""), beside, slow("b.below.BelowIT", 1, "")));

        assertThat(plan.changed(
                        List.of("m/src/test/java/a/EditedIT.java", "m/n/src/main/java/b/Source.java", "core/README.md"),
                        0))
                .containsExactly(STEP, edited, beside, FAULT);
    }
}
