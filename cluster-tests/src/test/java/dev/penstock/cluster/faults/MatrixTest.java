package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.penstock.cluster.faults.Arrivals.Outcome;
import dev.penstock.cluster.faults.MatrixReport.Figures;
import dev.penstock.cluster.faults.MatrixReport.Run;
import dev.penstock.testkit.Checkout;
import dev.penstock.testkit.TestTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The parts of the fault matrix that need no cluster. */
class MatrixTest {
    private static final List<Fault> FAULTS = Faults.named(List.of("killed-leader", "killed-follower"));

    private static Run run(String fault, long latestMillis, Finding... findings) {
        Figures figures = new Figures(Duration.ofMillis(latestMillis), Duration.ofMillis(2 * latestMillis), 1, 100);
        return Run.finished(fault, figures, List.of(findings), 0.5);
    }

    private static MatrixReport report(Run... runs) {
        return new MatrixReport(7, Duration.ofMinutes(3), FAULTS, List.of(runs));
    }

    private static MatrixOptions options(String name, String value) {
        Properties properties = new Properties();
        properties.setProperty(name, value);
        return MatrixOptions.of(properties, 5);
    }

    @Test
    void shouldCountTheTimeOfAnAlertFromWhenAllNodesAreInStep() {
        Recovery recovery = new Recovery();

        assertThat(recovery.observe(Duration.ofSeconds(5), List.of(OptionalLong.of(500), OptionalLong.empty())))
                .isZero();
        assertThat(recovery.observe(Duration.ofSeconds(20), applied(2_000, 499)))
                .isZero();
        assertThat(recovery.observe(Duration.ofSeconds(30), applied(3_000, 1_999)))
                .isZero();
        assertThat(recovery.observe(Duration.ofSeconds(32), applied(3_200, 2_900)))
                .hasSeconds(2);
        assertThat(recovery.observe(Duration.ofSeconds(46), applied(4_600, 4_590)))
                .hasSeconds(16);
    }

    private static List<OptionalLong> applied(long... indexes) {
        return LongStream.of(indexes).mapToObj(OptionalLong::of).toList();
    }

    @Test
    void shouldChooseTheSameTurnsForTheSameSeed() {
        List<Fault> faults = Faults.all();

        assertThat(new Nemesis(faults, 1).nextRound())
                .isEqualTo(new Nemesis(faults, 1).nextRound())
                .isNotEqualTo(new Nemesis(faults, 2).nextRound());
    }

    @Test
    void shouldHaveEveryFaultInEveryRound() {
        Nemesis nemesis = new Nemesis(FAULTS, 1);

        for (int round = 0; round < 2; round++) {
            assertThat(nemesis.nextRound())
                    .extracting(turn -> turn.fault().name())
                    .containsExactlyInAnyOrder("killed-leader", "killed-leader", "killed-leader", "killed-follower");
        }
    }

    @Test
    void shouldGiveEachFaultItsTurnInTheRunsOfTheCi() throws IOException {
        TestTimes times = TestTimes.parse(Files.readString(Checkout.resolve(TestTimes.FILE.toString())));

        assertThat(times.of(TestTimes.Kind.MATRIX))
                .extracting(row -> row.part().name())
                .containsExactlyInAnyOrderElementsOf(
                        Faults.all().stream().map(Fault::name).toList());
    }

    @Test
    void shouldTellAViolationFromAFindingThatASlowMachineCanCause() {
        MatrixReport late = report(run("killed-leader", 400, new Finding(Finding.Kind.STATUS, "the alert was late")));
        MatrixReport lost = report(run("killed-leader", 400, new Finding(Finding.Kind.VIOLATION, "a row is lost")));

        assertThat(late.passed()).isFalse();
        assertThat(late.hasNoViolation()).isTrue();
        assertThat(lost.hasNoViolation()).isFalse();
        assertThat(report().hasNoViolation()).isFalse();
    }

    @Test
    void shouldMeasureTheFirstArrivalOfEachRowAndAMissingRowUntilNow() {
        Arrivals arrivals = new Arrivals(NumberedChanges.ROWS);
        arrivals.add(1, 1, 130);
        arrivals.add(2, 1, 210);
        arrivals.add(1, 2, 900);

        assertThat(arrivals.of(Map.of(1L, 100L, 2L, 200L), 1_000)).isEqualTo(new Outcome(Duration.ofNanos(30), 0, 1));
        assertThat(arrivals.of(Map.of(2L, 200L, 3L, 300L), 1_000)).isEqualTo(new Outcome(Duration.ofNanos(700), 1, 0));
    }

    @Test
    void shouldHoldTheLatestRowOfEachConsumerAgainstItsBound() {
        LatestRows rows = new LatestRows(List.of(
                killedLeader(Listener.JAVA_LOOP, 3_100, 0, 0),
                killedLeader(Listener.JAVA_LOOP, 900, 0, 2),
                killedLeader(Listener.PYTHON_STREAM, 900, 4, 0),
                killedLeader(Listener.BOTO3, 4_900, 0, 1)));

        assertThat(rows.table()).contains("| Java, loop | 3.1 s |  |  |  |  | 3 s |");
        assertThat(rows.findings())
                .containsExactly(
                        "trial 1, Leader killed: Java, loop got a row after 3.1 s; the limit is 3.0 s",
                        "trial 2, Leader killed: Java, loop got 2 rows with a delivery count above 1",
                        "trial 3, Leader killed: Python, stream lacks 4 rows");
    }

    private static LatestRows.Trial killedLeader(Listener listener, long millis, long missing, long redelivered) {
        return new LatestRows.Trial(
                NodeFailure.KILLED_LEADER,
                Map.of(listener, new Outcome(Duration.ofMillis(millis), missing, redelivered)));
    }

    @Test
    void shouldPrintTheTableTheSeedAndTheVerdict() {
        MatrixReport report = report(run("killed-leader", 3_000), run("killed-leader", 400), run("killed-leader", 600));

        assertThat(report.passed()).isTrue();
        assertThat(report.text())
                .contains("| `killed-leader` | 3 | 3.0 s | 6.0 s |")
                .contains("killed-follower did not run")
                .contains("PASSED with seed 7: 3 runs in 3 min, 300 changes; 0 violations");
    }

    @Test
    void shouldSumUpEachKindApartFromFaultsThatStopTheChanges() {
        List<Run> runs = List.of(
                run("killed-cluster", 10_000),
                run("paused-cluster", 12_000),
                run("packet-loss", 700),
                run("killed-leader", 400),
                run("paused-leader", 1_700),
                run("killed-follower", 200),
                run("killed-follower", 300),
                Run.aborted("lost-disk", List.of(), 0.5));

        assertThat(new MatrixReport(7, Duration.ofMinutes(3), Faults.all(), runs).text())
                .contains("""

                        | Kind of fault | Runs | Latest row of our loops and streams | Of a webhook and an AWS SDK |
                        | --- | ---: | ---: | ---: |
                        | Processes | 4 | 1.7 s | 3.4 s |
                        | Network | 1 | 0.7 s | 1.4 s |
                        | Processes, while no change can be stored | 2 | 12.0 s | 24.0 s |

                        """);
    }

    @Test
    void shouldHaveARowForEachKindAfterAWholeRound() {
        List<Fault> faults = Faults.all();
        List<Run> runs = faults.stream().map(fault -> run(fault.name(), 100)).toList();

        assertThat(new MatrixReport(7, Duration.ofMinutes(3), faults, runs)
                        .tableOfKinds().stream().skip(2))
                .extracting(row -> row.substring(2, row.indexOf(" |")))
                .containsExactly(
                        "Processes",
                        "Network",
                        "Disks",
                        "Power cuts",
                        "Damaged files",
                        "Hosts",
                        "Clocks",
                        "Changes of members",
                        "Processes, while no change can be stored",
                        "Network, while no change can be stored",
                        "Disks, while no change can be stored",
                        "Power cuts, while no change can be stored",
                        "Hosts, while no change can be stored",
                        "Changes of members, while no change can be stored");
    }

    @Test
    void shouldFailForAFindingAndWithoutARun() {
        Finding lost = new Finding(Finding.Kind.VIOLATION, "lost");

        assertThat(report(run("killed-follower", 100, lost)).text())
                .contains("violation: run 1, killed-follower, load average 0.5: lost", "FAILED", "1 violations");
        assertThat(report().passed()).isFalse();
    }

    @Test
    void shouldReadTheOptions() {
        assertThat(options("seed", "-3").seed()).isEqualTo(-3);
        assertThat(options("minutes", "60").duration()).isEqualTo(Optional.of(Duration.ofHours(1)));
        assertThat(options("faults", "a, b").names()).containsExactly("a", "b");
    }

    @Test
    void shouldNameAWrongOption() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("minutes", "1h"))
                .withMessageContaining("-Dminutes must be a whole number");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("minutes", "0"))
                .withMessageContaining("at least 1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options("faults", "none,killed-leader"))
                .withMessageContaining("only alone");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Faults.named(List.of("kiled-leader")))
                .withMessageContainingAll("no fault 'kiled-leader'", "killed-leader");
    }
}
