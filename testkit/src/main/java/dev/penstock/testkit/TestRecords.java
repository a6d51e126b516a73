package dev.penstock.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** Records in files of the module what {@link RunReport} cannot find in Maven's reports. */
public final class TestRecords {
    /** A line has a phase, a name and milliseconds. The times in Maven's reports include the wait for {@link Admission}. */
    static final Path CLASS_TIMES = Path.of("target", "surefire-reports", "class-times.txt");
    /** Has a line for each start of a node in the JVM of the tests. */
    static final Path NODE_STARTS = CLASS_TIMES.resolveSibling("node-starts.txt");

    /** {@code .ci/run} names the phases whose classes take turns, by their {@link TestTimes.Kind}. */
    private static final String PHASE = System.getProperty("test.phase", "verify");

    private TestRecords() {}

    /** The times of several calls for a class add up. */
    public static void addTime(Class<?> type, Duration time) throws IOException {
        append(CLASS_TIMES, PHASE + " " + type.getName() + " " + time.toMillis());
    }

    /** Counts the time for a fault of the matrix, and not for the class that has injected it. */
    public static void addFaultTime(Class<?> type, String fault, Duration time) throws IOException {
        addTime(type, time.negated());
        append(CLASS_TIMES, TestTimes.Kind.MATRIX.word() + " " + fault + " " + time.toMillis());
    }

    static void addNodeStart() throws IOException {
        append(NODE_STARTS, "started");
    }

    private static synchronized void append(Path file, String line) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
