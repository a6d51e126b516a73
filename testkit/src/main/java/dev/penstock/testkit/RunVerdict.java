package dev.penstock.testkit;

import dev.penstock.testkit.TestResult.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether the results of a run of the CI prove what they must. */
final class RunVerdict {
    /** No installed program would remove one of these reasons. */
    private static final Pattern ALLOWED_SKIP = Pattern.compile(
            "no Docker engine gives a container|needs Postgres \\d+ for|root may write anywhere|a small disk can be mounted");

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
