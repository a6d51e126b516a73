package dev.penstock.testkit;

import dev.penstock.testkit.TestResult.Outcome;
import dev.penstock.testkit.TestTimes.Part;
import dev.penstock.testkit.TestTimes.Row;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the results of a run of the CI prove what they must. */
final class RunVerdict {
    /** These run every time, and no budget has them. */
    static final int MAX_CLASSES_WITHOUT_TIME = 15;

    /** No installed program would remove one of these reasons. */
    private static final Pattern ALLOWED_SKIP = Pattern.compile(String.join(
            "|",
            "no Docker engine gives a container",
            "needs a container engine",
            "needs Postgres \\d+ for",
            "root may write anywhere",
            "a small disk can be mounted",
            "needs the controller blkio",
            "-Dfaults selects another test"));

    private static final Pattern UNTESTED_RELEASE = Pattern.compile(RunReport.MISSING_RELEASE + "\\w+");
    private static final Pattern NAMED_TEST = Pattern.compile("`([A-Z]\\w+(?:Test|IT)(?:\\.\\w+)?)`");
    private static final Pattern TEST_OF_A_RELEASE = Pattern.compile("(Released|Golden|Upgrade)\\w*(Test|IT)");

    private RunVerdict() {}

    /**
     * Returns the classes and methods that hold a promise or a release.
     *
     * @param pages texts that name such tests in backticks
     * @param classes the simple names of all classes of tests
     */
    static List<String> required(List<String> pages, Collection<String> classes) {
        return Stream.concat(
                        pages.stream()
                                .flatMap(page -> NAMED_TEST.matcher(page).results())
                                .map(found -> found.group(1)),
                        classes.stream().filter(TEST_OF_A_RELEASE.asMatchPredicate()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the required tests without those of the classes that the plan leaves out. */
    static List<String> due(List<String> required, TestTimes times, TestTimes planned) {
        Set<String> leftOut = times.rows().stream()
                .filter(row -> row.part().kind().isClass() && !planned.has(row.part()))
                .map(row -> row.part().name().replaceAll(".*\\.", ""))
                .collect(Collectors.toSet());
        return required.stream()
                .filter(name -> !leftOut.contains(name.replaceAll("\\..*", "")))
                .toList();
    }

    /** Returns a text for each planned class that has not run, and one if too many have run that the table lacks. */
    static List<String> deviations(TestTimes times, TestTimes planned, Set<Part> ran) {
        Stream<String> missing = planned.rows().stream()
                .map(Row::part)
                .filter(part -> part.kind().isClass() && !ran.contains(part))
                .map(part -> "NOT RUN " + part + ". If it has no such tests, delete its row in " + TestTimes.FILE);
        List<Part> untimed =
                ran.stream().filter(part -> !times.has(part)).sorted().toList();
        Stream<String> tooMany = untimed.size() <= MAX_CLASSES_WITHOUT_TIME
                ? Stream.empty()
                : Stream.of("NO TIME for more than %d classes. Commit the times of this run: %s"
                        .formatted(MAX_CLASSES_WITHOUT_TIME, untimed));
        return Stream.concat(missing, tooMany).toList();
    }

    /**
     * Returns a text for each required test that has not passed, each skip without an allowed reason, and each failure.
     * The {@link #untestedReleases} are not among them.
     */
    static List<String> problems(List<TestResult> results, List<String> required) {
        Stream<String> missing = required.stream()
                .filter(name -> results.stream()
                        .noneMatch(result -> (result.outcome() == Outcome.PASSED
                                        || untestedRelease(result).isPresent())
                                && (result.type().equals(name) || result.name().equals(name))))
                .map(name -> "NOT PASSED " + name + ", which holds a promise or a release");
        Stream<String> skipped = results.stream()
                .filter(result -> result.outcome() == Outcome.SKIPPED
                        && untestedRelease(result).isEmpty()
                        && !ALLOWED_SKIP.matcher(result.reason()).find())
                .map(RunVerdict::describe);
        Stream<String> failed = results.stream()
                .filter(result -> result.outcome() == Outcome.FAILED)
                .map(RunVerdict::describe);
        return Stream.concat(Stream.concat(missing, skipped), failed).toList();
    }

    /** Returns a text for each test that has skipped itself because the tree lacks the commit of its release. */
    static List<String> untestedReleases(List<TestResult> results) {
        return results.stream()
                .flatMap(result ->
                        untestedRelease(result)
                                .map(reason -> "NOT TESTED " + result.name() + ", because " + reason)
                                .stream())
                .toList();
    }

    private static Optional<String> untestedRelease(TestResult result) {
        return result.outcome() == Outcome.SKIPPED
                ? UNTESTED_RELEASE
                        .matcher(result.reason())
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                : Optional.empty();
    }

    private static String describe(TestResult result) {
        return result.outcome() + " " + result.name() + ": " + result.reason();
    }
}
