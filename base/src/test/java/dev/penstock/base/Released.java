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
 * What programs use of a release, one thing a line, under {@code broker/src/test/resources/released}. A later version may add to it and
 * take nothing away. {@code needs THING: WHAT} is what a caller has to give: of a thing that was released, that may not grow.
 */
public final class Released {

    private static final Path DIRECTORY = Checkout.resolve("broker/src/test/resources/released");
    private static final List<String> RELEASES =
            List.of("0ae78f2", "38d1fe27", "56aa7724", "ecf96aaf", "0070a35a", "0308c177", "96ef670a");
    private static final String NEEDS = "needs ";

    private Released() {}

    /**
     * @param file name of a list, which each release has
     * @param today the same list of this version
     */
    public static void assertKept(String file, Collection<String> today) throws IOException {
        assertKeptSince(RELEASES.get(0), file, today);
    }

    /** @param first the oldest release that has this list */
    public static void assertKeptSince(String first, String file, Collection<String> today) throws IOException {
        String place = System.getProperty("penstock.released.write", "");
        if (!place.isEmpty()) {
            Files.write(Path.of(place).resolve(file), new TreeSet<>(today));
        }
        for (String release : RELEASES.subList(RELEASES.indexOf(first), RELEASES.size())) {
            assertKept(Path.of(release, file), today);
        }
    }

    private static void assertKept(Path file, Collection<String> today) throws IOException {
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
