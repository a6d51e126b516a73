package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunVerdictTest {
    private static final TestTimes TIMES = TestTimes.parse("slow\t1\ta.PlannedIT\nslow\t1\ta.LaterIT");
    private static final TestTimes PLANNED = TestTimes.parse("slow\t1\ta.PlannedIT");

    @Test
    void shouldRequireNoTestOfAnotherShard() {
        List<String> named = List.of("LaterIT", "LaterIT.shouldHold", "PlannedIT.shouldHold", "UnitTest");

        assertThat(RunVerdict.due(named, TIMES, PLANNED)).containsExactly("PlannedIT.shouldHold", "UnitTest");
        assertThat(RunVerdict.due(named, TIMES, TIMES)).isEqualTo(named);
    }

    @Test
    void shouldNameAPlannedClassThatHasNotRun() {
        assertThat(RunVerdict.deviations(TIMES, PLANNED, Set.of(new Part(Kind.FAULTS, "a.PlannedIT"))))
                .singleElement()
                .asString()
                .startsWith("NOT RUN slow a.PlannedIT");
    }

    @Test
    void shouldLimitTheClassesWithoutATime() {
        Set<Part> ran = new HashSet<>(Set.of(new Part(Kind.SLOW, "a.PlannedIT")));
        for (int i = 0; i < RunVerdict.MAX_CLASSES_WITHOUT_TIME; i++) {
            ran.add(new Part(Kind.SLOW, "a.New" + i + "IT"));
        }
        assertThat(RunVerdict.deviations(TIMES, PLANNED, ran)).isEmpty();

        ran.add(new Part(Kind.SLOW, "a.LastIT"));

        assertThat(RunVerdict.deviations(TIMES, PLANNED, ran))
                .singleElement()
                .asString()
                .contains("NO TIME", "a.LastIT");
    }

    @Test
    void shouldRequireTheNamedTestsAndThoseOfReleases() {
        assertThat(RunVerdict.required(
                        List.of("[`SomeIT.shouldHold`](SomeIT.java), `OtherTest` and `Trial`"),
                        List.of("ReleasedApiTest", "ReleasedCluster", "UpgradeClusterIT", "PlainTest")))
                .containsExactly("OtherTest", "ReleasedApiTest", "SomeIT.shouldHold", "UpgradeClusterIT");
    }

    @Test
    void shouldReportAnUntestedReleaseAndNotFailForIt() {
        String reason = RunReport.MISSING_RELEASE + "de9ee5fe";
        List<TestResult> results = List.of(
                new TestResult("UpgradeIT", "shouldWork", TestResult.Outcome.SKIPPED, "Assumption failed: " + reason),
                new TestResult("OtherIT", "shouldWork", TestResult.Outcome.FAILED, reason));

        assertThat(RunVerdict.untestedReleases(results))
                .containsExactly("NOT TESTED UpgradeIT.shouldWork, because " + reason);
        assertThat(RunVerdict.problems(results, List.of("UpgradeIT", "UpgradeIT.shouldWork", "OtherIT")))
                .containsExactly(
                        "NOT PASSED OtherIT, which holds a promise or a release",
                        "FAILED OtherIT.shouldWork: " + reason);
    }

    @Test
    void shouldNameWhatFailedWasSkippedOrDidNotRun(@TempDir Path directory) throws IOException {
        Path report = Files.writeString(directory.resolve("TEST-a.xml"), """
                <testsuite>
                  <testcase classname="a.SomeIT(slow)" name="shouldPass(TestCluster)"/>
                  <testcase classname="a.SomeIT" name="shouldFail"><failure message="one was lost"/></testcase>
                  <testcase classname="a.MatrixIT" name="shouldHold"><skipped message="it needs Linux and root"/></testcase>
                  <testcase classname="a.OldIT" name="shouldWait"><skipped>needs Postgres 15 for filters</skipped></testcase>
                </testsuite>""");
        List<String> required = List.of("SomeIT", "SomeIT.shouldPass", "SomeIT.shouldRun", "MatrixIT.shouldHold");

        assertThat(RunVerdict.problems(TestResult.read(report), required))
                .containsExactly(
                        "NOT PASSED SomeIT.shouldRun, which holds a promise or a release",
                        "NOT PASSED MatrixIT.shouldHold, which holds a promise or a release",
                        "SKIPPED MatrixIT.shouldHold: it needs Linux and root",
                        "FAILED SomeIT.shouldFail: one was lost");
    }
}
