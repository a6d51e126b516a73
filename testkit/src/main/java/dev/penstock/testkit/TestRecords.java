package dev.penstock.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** Records in files of the module what {@link RunReport} cannot find in Maven's reports. */
public final class TestRecords {
    /** A line has the name of a class and its milliseconds. The times in Maven's reports include the wait for {@link Admission}. */
    static final Path CLASS_TIMES = Path.of("target", "surefire-reports", "class-times.txt");
    /** Has a line for each start of a node in the JVM of the tests. */
    static final Path NODE_STARTS = CLASS_TIMES.resolveSibling("node-starts.txt");

    private TestRecords() {}

    /** The times of several calls for a class add up. */
    public static void addTime(Class<?> type, Duration time) throws IOException {
        append(CLASS_TIMES, type.getSimpleName() + " " + time.toMillis());
    }

    static void addNodeStart() throws IOException {
        append(NODE_STARTS, "started");
    }

    private static synchronized void append(Path file, String line) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
