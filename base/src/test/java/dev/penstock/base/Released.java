package dev.penstock.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What programs use of the newest release, one thing a line, under {@code broker/src/test/resources/released/interface}. This version may
 * add to it and take nothing away. {@code needs THING: WHAT} is what a caller has to give: of a thing that was released, that may not grow.
 */
public final class Released {

    private static final Path DIRECTORY = Checkout.resolve("broker/src/test/resources/released/interface");
    private static final String NEEDS = "needs ";

    private Released() {}

    /**
     * @param file name of a list of the release
     * @param today the same list of this version
     */
    public static void assertKept(String file, Collection<String> today) throws IOException {
        String place = System.getProperty("penstock.released.write", "");
        if (!place.isEmpty()) {
            Files.write(Path.of(place).resolve(file), new TreeSet<>(today));
        }
        Set<String> released = new HashSet<>(Files.readAllLines(DIRECTORY.resolve(file)));
        Set<String> now = new HashSet<>(today);
        List<String> gone = released.stream()
                .filter(line -> !line.startsWith(NEEDS) && !now.contains(line))
                .sorted()
                .toList();
        List<String> needed = now.stream()
                .filter(line -> line.startsWith(NEEDS) && !released.contains(line))
                .filter(line -> released.contains(line.substring(NEEDS.length(), line.indexOf(": "))))
                .sorted()
                .toList();

        assertThat(released).hasSizeGreaterThan(10);
        assertThat(gone)
                .as("in " + file + " and not in this version: programs written against the release use it")
                .isEmpty();
        assertThat(needed)
                .as("not in " + file + ": programs written against the release do not give it")
                .isEmpty();
    }
}
