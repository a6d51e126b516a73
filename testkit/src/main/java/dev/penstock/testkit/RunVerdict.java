package dev.penstock.testkit;

import dev.penstock.testkit.TestResult.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether the results of a run of the CI prove what they must. */
final class RunVerdict {
    /** No installed program would remove one of these reasons. */
    private static final Pattern ALLOWED_SKIP = Pattern.compile(
            "no Docker engine gives a container|needs Postgres \\d+ for|root may write anywhere|a small disk can be mounted");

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

    /** Returns a text for each required test that has not passed, each skip without an allowed reason, and each failure. */
    static List<String> problems(List<TestResult> results, List<String> required) {
        Stream<String> missing = required.stream()
                .filter(name -> results.stream()
                        .noneMatch(result -> result.outcome() == Outcome.PASSED
                                && (result.type().equals(name) || result.name().equals(name))))
                .map(name -> "NOT PASSED " + name + ", which holds a promise or a release");
        Stream<String> skipped = results.stream()
                .filter(result -> result.outcome() == Outcome.SKIPPED
                        && !ALLOWED_SKIP.matcher(result.reason()).find())
                .map(RunVerdict::describe);
        Stream<String> failed = results.stream()
                .filter(result -> result.outcome() == Outcome.FAILED)
                .map(RunVerdict::describe);
        return Stream.concat(Stream.concat(missing, skipped), failed).toList();
    }

    private static String describe(TestResult result) {
        return result.outcome() + " " + result.name() + ": " + result.reason();
    }
}
