package dev.penstock.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Records the time of each class in a file of its module, a line with its name and its milliseconds. The times in Maven's reports also
 * have the wait for {@link Admission}.
 */
public final class ClassTimes {
    static final Path FILE = Path.of("target", "surefire-reports", "class-times.txt");

    private ClassTimes() {}

    /** The times of several calls for a class add up. */
    public static synchronized void add(Class<?> type, Duration time) throws IOException {
        Files.createDirectories(FILE.resolveSibling(""));
        Files.writeString(
                FILE,
                type.getSimpleName() + " " + time.toMillis() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
