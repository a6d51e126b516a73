package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Part;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunTimesTest {
    @Test
    void shouldShareThePhaseAmongTheSlowClassesAndTakeOtherTimesAsTheyAre() {
        String meter = """
                  time  processor  phase
                 200 s      350 s  step mvn verify
                 100 s      190 s  slow
                  80 s       90 s  faults
                  40 s       70 s  suite peers
                 420 s      700 s  the whole run
                """;
        String records = """
                verify a.UnitTest 9000
                slow a.OneIT 100000
                slow a.TwoIT 100000
                slow a.OneIT 200000
                faults a.MatrixIT -30000
                matrix killed-leader 30000
                faults a.MatrixIT 50000
                """;

        assertThat(RunTimes.of(meter, records))
                .isEqualTo(Map.of(
                        new Part(Kind.STEP, "mvn verify"), 200.0,
                        new Part(Kind.SLOW, "a.OneIT"), 75.0,
                        new Part(Kind.SLOW, "a.TwoIT"), 25.0,
                        new Part(Kind.FAULTS, "a.MatrixIT"), 20.0,
                        new Part(Kind.MATRIX, "killed-leader"), 30.0,
                        new Part(Kind.SUITE, "peers"), 40.0));
    }

    @Test
    void shouldTakeTheTimesOfAFasterMachineIntoTheSecondsOfTheTable() {
        TestTimes times = TestTimes.parse("""
                slow\t20\ta.OneIT\tcore
                slow\t40\ta.SameIT
                slow\t10\ta.SlowerIT\tkafka
                slow\t7\ta.UnmeasuredIT
                """);
        Map<Part, Double> measured = Map.of(
                new Part(Kind.SLOW, "a.OneIT"), 10.0,
                new Part(Kind.SLOW, "a.SameIT"), 20.0,
                new Part(Kind.SLOW, "a.SlowerIT"), 50.0,
                new Part(Kind.SLOW, "a.NewIT"), 3.0);

        assertThat(times.with(measured).text()).isEqualTo("""
                kind\tseconds\tname\tgroup
                slow\t6\ta.NewIT
                slow\t20\ta.OneIT\tcore
                slow\t40\ta.SameIT
                slow\t100\ta.SlowerIT\tkafka
                slow\t7\ta.UnmeasuredIT
                """);
    }

    @Test
    void shouldNameALineWithSpacesInPlaceOfTabs() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TestTimes.parse("slow 20 a.OneIT"))
                .withMessageContaining("slow 20 a.OneIT");
    }
}
