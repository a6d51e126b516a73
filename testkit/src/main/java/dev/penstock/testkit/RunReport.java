package dev.penstock.testkit;

import dev.penstock.testkit.TestResult.Outcome;
import dev.penstock.testkit.TestTimes.Part;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ends a run of the CI, in the root of the checkout. It prints what {@link RunMeter} has measured, the slowest parts and then all that
 * went wrong, and exits with 1 if something did. It also writes the table of {@link TestTimes} with the times of this run. With the argument
 * {@code --part} it requires no test to have run. It runs from this file, also after a failed build, and so uses only the JDK.
 */
public final class RunReport {
    /** A test gives this reason, followed by the commit, if it skips itself because the tree has no history. */
    public static final String MISSING_RELEASE = "this tree lacks the commit of the release ";

    private static final Path MEASURED = Path.of("target", "run-meter.txt");
    private static final Path NEW_TIMES = Path.of("target", "test-times.tsv");
    private static final int SLOWEST = 20;
    private static final int MAX_PROBLEM_CHARS = 3_000;
    private static final List<Path> PAGES_OF_PROMISES =
            List.of(Path.of("docs/internals/promises.md"), Path.of("CONTRIBUTING.md"));

    private final List<TestResult> results = new ArrayList<>();
    private final StringBuilder records = new StringBuilder();
    private final List<String> classes = new ArrayList<>();
    private int nodeStarts;

    private RunReport() {}

    public static void main(String[] arguments) throws IOException {
        RunReport report = new RunReport();
        report.readCheckout();
        String meter = Files.readString(MEASURED);
        Map<Part, Double> measured = RunTimes.of(meter, report.records.toString());
        TestTimes times = TestTimes.parse(Files.readString(TestTimes.FILE));
        Files.writeString(NEW_TIMES, times.with(measured).text());
        List<String> problems = List.of(arguments).contains("--part")
                ? RunVerdict.problems(report.results, List.of())
                : report.problems(times, measured.keySet());
        report.printTimes(meter, times, measured);
        report.printResults(problems);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private List<String> problems(TestTimes times, Set<Part> ran) throws IOException {
        TestTimes planned = TestTimes.parse(Files.readString(RunPlan.ROWS));
        List<String> pages = new ArrayList<>();
        for (Path page : PAGES_OF_PROMISES) {
            pages.add(Files.readString(page));
        }
        List<String> problems = new ArrayList<>(RunVerdict.deviations(times, planned, ran));
        problems.addAll(
                RunVerdict.problems(results, RunVerdict.due(RunVerdict.required(pages, classes), times, planned)));
        return problems;
    }

    private void readCheckout() throws IOException {
        Files.walkFileTree(Path.of(""), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean isOther = directory.endsWith("node_modules")
                        || directory.endsWith(".git")
                        || directory.toString().matches("(.*/)?target/(?!\\w+-reports$).*");
                return isOther ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                read(file);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.matches("TEST-.*\\.xml")) {
            results.addAll(TestResult.read(file));
        } else if (name.endsWith(".java")) {
            classes.add(name.replace(".java", ""));
        } else if (file.endsWith(TestRecords.NODE_STARTS)) {
            nodeStarts += Files.readAllLines(file).size();
        } else if (file.endsWith(TestRecords.CLASS_TIMES)) {
            records.append(Files.readString(file));
        }
    }

    private void printTimes(String meter, TestTimes times, Map<Part, Double> measured) {
        System.out.print("\n" + meter);
        System.out.printf("%6d             nodes in the JVMs of the tests%n", nodeStarts);
        System.out.println("\nThe " + SLOWEST + " slowest parts:");
        measured.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SLOWEST)
                .forEach(part -> System.out.printf("%6.0f s  %s%n", part.getValue(), part.getKey()));
        System.out.printf(
                "%nOne second of this run counts as %.1f in %s, which has the times of %s and of this run.%n",
                times.speedOf(measured), NEW_TIMES, TestTimes.FILE);
    }

    private void printResults(List<String> problems) {
        System.out.printf(
                "%n%d passed, %d failed, %d skipped%n",
                count(Outcome.PASSED), count(Outcome.FAILED), count(Outcome.SKIPPED));
        RunVerdict.untestedReleases(results).forEach(System.out::println);
        for (String problem : problems) {
            // The end of a long message has the failures of a suite that another program ran.
            int half = MAX_PROBLEM_CHARS / 2;
            System.out.println(
                    problem.length() <= MAX_PROBLEM_CHARS
                            ? problem
                            : problem.substring(0, half) + "\n[...]\n" + problem.substring(problem.length() - half));
        }
    }

    private long count(Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }
}
