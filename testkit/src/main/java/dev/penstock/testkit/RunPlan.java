package dev.penstock.testkit;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Begins a run of the CI, in the root of the checkout. It writes what {@link TestPlan} has chosen into the files that {@code .ci/run}
 * and Maven read. It runs from this file before anything is built, and so uses only the JDK.
 *
 * <p>The argument is {@code today}, the number of a shard, {@code all}, or {@code changed}, which reads paths from the input.
 * With {@code shards} it only prints the numbers of the shards, as JSON.
 */
public final class RunPlan {
    private static final Path DIRECTORY = Path.of("target", "plan");

    /** The rows of the run, in the format of {@link TestTimes}. */
    static final Path ROWS = DIRECTORY.resolve("rows.tsv");

    private RunPlan() {}

    public static void main(String[] arguments) throws IOException {
        TestTimes times = TestTimes.parse(Files.readString(TestTimes.FILE));
        TestPlan plan = new TestPlan(times);
        List<String> shards = IntStream.rangeClosed(1, plan.shards().size())
                .mapToObj(String::valueOf)
                .toList();
        String choice = arguments[0].equals("today") ? String.valueOf(plan.shardOf(Day.today())) : arguments[0];
        // The faults follow the seed, so the shard and the seed are enough to repeat a run.
        long day = Day.ofSeed(Day.seed());
        if (choice.equals("shards")) {
            System.out.println(shards);
        } else if (choice.equals("all")) {
            write(times, plan.all(day), choice);
        } else if (choice.equals("changed")) {
            String paths = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
            write(times, plan.changed(paths.lines().toList(), day), choice);
        } else if (shards.contains(choice)) {
            write(times, plan.shard(Integer.parseInt(choice), day), choice);
        } else {
            System.err.printf("expected all, changed or one of the shards %s, but got '%s'%n", shards, choice);
            System.exit(2);
        }
    }

    private static void write(TestTimes times, List<Row> rows, String choice) throws IOException {
        TestTimes run = new TestTimes(rows);
        Files.createDirectories(DIRECTORY);
        Files.writeString(ROWS, run.text());
        Files.writeString(DIRECTORY.resolve("seed"), Day.seed() + "\n");
        for (Kind kind : List.of(Kind.MATRIX, Kind.SUITE)) {
            Files.write(
                    DIRECTORY.resolve(kind.word()), names(run.of(kind).stream()).toList());
        }
        for (Kind kind : List.of(Kind.SLOW, Kind.FAULTS)) {
            Stream<String> others = names(times.of(kind).stream().filter(row -> !rows.contains(row)))
                    .map(name -> name.replace('.', '/') + ".java");
            // Maven leaves out nested classes only while it has no other exclusion.
            Files.write(
                    DIRECTORY.resolve(kind.word() + ".excludes"),
                    Stream.concat(Stream.of("**/*$*"), others).toList());
        }
        System.out.printf(
                "This run takes %d minutes on two cores of 2 GHz. Repeat it with PENSTOCK_SEED=%d .ci/run %s%n",
                Math.ceilDiv(TestTimes.seconds(rows), 60), Day.seed(), choice);
    }

    private static Stream<String> names(Stream<Row> rows) {
        return rows.map(row -> row.part().name());
    }
}
