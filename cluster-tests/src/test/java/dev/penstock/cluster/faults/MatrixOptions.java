package dev.penstock.cluster.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The system properties that steer the matrix; docs/internals/promises.md explains them.
 *
 * @param duration after which no further fault begins; empty for one round
 * @param names of the selected faults; empty for all
 * @param rate rows per second
 * @param trials of each {@link NodeFailure}
 * @param isBrief runs each fault once under a light load, and lets only violations fail, because the other findings depend on the machine
 */
record MatrixOptions(
        long seed,
        Optional<Duration> duration,
        List<String> names,
        OptionalLong rate,
        long gigabytes,
        long trials,
        boolean isBrief) {
    static final String NO_FAULT = "none";
    static final String LARGE_STATE = "large-state";

    /** @param randomSeed for when the properties have none */
    static MatrixOptions of(Properties properties, long randomSeed) {
        List<String> names = Stream.of(properties.getProperty("faults", "").split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.size() > 1 && (names.contains(NO_FAULT) || names.contains(LARGE_STATE))) {
            throw new IllegalArgumentException(
                    "-Dfaults takes " + NO_FAULT + " and " + LARGE_STATE + " only alone, but it is " + names);
        }
        return new MatrixOptions(
                number(properties, "seed", Long.MIN_VALUE).orElse(randomSeed),
                number(properties, "minutes", 1).stream()
                        .mapToObj(Duration::ofMinutes)
                        .findFirst(),
                names,
                number(properties, "rate", 1),
                number(properties, "gigabytes", 1).orElse(3),
                number(properties, "trials", 1).orElse(1),
                Boolean.parseBoolean(properties.getProperty("brief")));
    }

    private static OptionalLong number(Properties properties, String name, long least) {
        String text = properties.getProperty(name);
        if (text == null) {
            return OptionalLong.empty();
        }
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-D" + name + " must be a whole number, but it is '" + text + "'", e);
        }
        if (value < least) {
            throw new IllegalArgumentException("-D" + name + " must be at least " + least + ", but it is " + value);
        }
        return OptionalLong.of(value);
    }

    boolean selectsOnly(String name) {
        return names.equals(List.of(name));
    }
}
