package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.penstock.cluster.faults.MatrixReport.Figures;
import dev.penstock.cluster.faults.MatrixReport.Run;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The parts of the fault matrix that need no cluster. */
class MatrixTest {
    private static final List<Fault> FAULTS = Faults.named(List.of("killed-leader", "killed-follower"));

    private static Run run(String fault, long outageMillis, Finding... findings) {
        Figures figures = new Figures(Duration.ofMillis(outageMillis), Duration.ofMillis(2 * outageMillis), 1, 100);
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
    void shouldCountAnOutageAtTheStartInTheMiddleAndAtTheEnd() {
        assertThat(Gaps.longest(100, 200, LongStream.of(10, 170, 190))).hasNanos(70);
        assertThat(Gaps.longest(100, 200, LongStream.of(190, 110))).hasNanos(80);
        assertThat(Gaps.longest(100, 200, LongStream.of(110, 900))).hasNanos(90);
        assertThat(Gaps.longest(100, 200, LongStream.empty())).hasNanos(100);
    }

    @Test
    void shouldPrintTheTableTheSeedAndTheVerdict() {
        MatrixReport report = report(run("killed-leader", 3_000), run("killed-leader", 400), run("killed-leader", 600));

        assertThat(report.passed()).isTrue();
        assertThat(report.text())
                .contains("| `killed-leader` | 3 | 0.6 s | 3.0 s | 6.0 s |")
                .contains("killed-follower did not run")
                .contains("PASSED with seed 7: 3 runs in 3 min, 300 changes; 0 violations");
    }

    @Test
    void shouldSumUpEachKindApartFromAKilledLeaderAndFromFaultsWithoutAMajority() {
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

                        | Kind of fault | Runs | Median outage | Longest outage | Longest time without a new change |
                        | --- | ---: | ---: | ---: | ---: |
                        | `killed-leader` | 1 | 0.4 s | 0.4 s | 0.8 s |
                        | Processes | 3 | 0.3 s | 1.7 s | 3.4 s |
                        | Network | 1 | 0.7 s | 0.7 s | 1.4 s |
                        | Processes, without a majority | 2 | 11.0 s | 12.0 s | 24.0 s |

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
                        "`killed-leader`",
                        "Processes",
                        "Network",
                        "Disks",
                        "Power cuts",
                        "Damaged files",
                        "Hosts",
                        "Clocks",
                        "Changes of members",
                        "Processes, without a majority",
                        "Network, without a majority",
                        "Disks, without a majority",
                        "Power cuts, without a majority",
                        "Hosts, without a majority",
                        "Changes of members, without a majority");
    }

    @Test
    void shouldFailForAFindingForASlowMedianAndWithoutARun() {
        Finding lost = new Finding(Finding.Kind.VIOLATION, "lost");

        assertThat(report(run("killed-follower", 100, lost)).text())
                .contains("violation: run 1, killed-follower, load average 0.5: lost", "FAILED", "1 violations");
        assertThat(report(run("killed-leader", 1_900), run("killed-leader", 2_300))
                        .text())
                .contains("the median outage is 2.1 s; the limit is 2.0 s", "FAILED");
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
