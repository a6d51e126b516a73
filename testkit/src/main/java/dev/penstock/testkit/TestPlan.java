package dev.penstock.testkit;

import dev.penstock.testkit.TestTimes.Kind;
import dev.penstock.testkit.TestTimes.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the rows of {@link TestTimes} among the runs of the CI. Each run has the steps, the core, one turn of the matrix and one shard
 * of all other rows. It leaves out only classes that the table has, so a new class runs every time. Pure.
 */
final class TestPlan {
    static final int RUN_SECONDS = 40 * 60;

    /** The part of a run that the faults of the matrix get. */
    static final int TURN_SECONDS = 180;

    private static final Pattern JAVA_SOURCE = Pattern.compile(".*src/(?:main|test)/java/(.+)\\.java");

    private final TestTimes times;
    private final List<Row> everyRun;
    private final List<List<Row>> shards;
    private final List<List<Row>> turns;

    TestPlan(TestTimes times) {
        this.times = times;
        everyRun = times.rows().stream().filter(TestPlan::isInEveryRun).toList();
        turns = pack(times.of(Kind.MATRIX), TURN_SECONDS);
        shards = pack(
                times.rows().stream()
                        .filter(row -> !isInEveryRun(row) && row.part().kind() != Kind.MATRIX)
                        .toList(),
                RUN_SECONDS - TURN_SECONDS - TestTimes.seconds(everyRun));
    }

    List<List<Row>> shards() {
        return shards;
    }

    /** Returns the number of the day's shard. The first has the number 1. */
    int shardOf(long day) {
        return Math.floorMod(day, shards.size()) + 1;
    }

    List<Row> shard(int number, long day) {
        return run(day, Stream.concat(everyRun.stream(), shards.get(number - 1).stream()));
    }

    List<Row> all(long day) {
        return run(day, Stream.concat(everyRun.stream(), shards.stream().flatMap(List::stream)));
    }

    /** Returns the test classes among these files, and for each other Java file those of its package. */
    List<Row> changed(Collection<String> paths, long day) {
        Predicate<String> isTouched = paths.stream()
                .map(JAVA_SOURCE::matcher)
                .filter(Matcher::matches)
                .map(source -> touchedBy(source.group(1).replace('/', '.')))
                .reduce(_ -> false, Predicate::or);
        Stream<Row> classes = times.rows().stream()
                .filter(row ->
                        row.part().kind().isClass() && isTouched.test(row.part().name()));
        return run(day, Stream.concat(times.of(Kind.STEP).stream(), classes));
    }

    private static Predicate<String> touchedBy(String type) {
        return type.endsWith("Test") || type.endsWith("IT")
                ? type::equals
                : test -> packageOf(test).equals(packageOf(type));
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.') + 1);
    }

    private List<Row> run(long day, Stream<Row> rows) {
        return Stream.concat(rows, turns.get(Math.floorMod(day, turns.size())).stream())
                .toList();
    }

    private static boolean isInEveryRun(Row row) {
        return row.part().kind() == Kind.STEP || row.group().equals(TestTimes.CORE);
    }

    /** Returns as few bins as fit the seconds if the longest rows go first, each into the emptiest bin. That keeps them about equal. */
    private static List<List<Row>> pack(List<Row> rows, int seconds) {
        List<List<Row>> groups = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> row.group().isEmpty() ? row.part().toString() : row.group(),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(TestTimes::seconds).reversed())
                .toList();
        if (!groups.isEmpty() && TestTimes.seconds(groups.getFirst()) > seconds) {
            throw new IllegalArgumentException("a run has only %d seconds for %s. Make it cheaper, or split it."
                    .formatted(seconds, groups.getFirst()));
        }
        return Stream.iterate(1, count -> count + 1)
                .map(count -> spread(groups, count))
                .filter(bins -> bins.stream().allMatch(bin -> TestTimes.seconds(bin) <= seconds))
                .findFirst()
                .orElseThrow();
    }

    private static List<List<Row>> spread(List<List<Row>> groups, int count) {
        List<List<Row>> bins =
                Stream.<List<Row>>generate(ArrayList::new).limit(count).toList();
        for (List<Row> group : groups) {
            bins.stream()
                    .min(Comparator.comparingInt(TestTimes::seconds))
                    .orElseThrow()
                    .addAll(group);
        }
        return bins;
    }
}
