package dev.penstock.testkit;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * The seed of random tests. It follows from the {@link Day}, so all runs of a day get the same input, and each day gets new input. The
 * property {@code penstock.seed} or the variable {@code PENSTOCK_SEED} chooses another one.
 *
 * <p>A test that runs several seeds takes them from {@link #draw}, and the property {@code penstock.seeds} sets their number. Such a test
 * must pass for every seed. If it also requires that its seeds have reached something, it uses {@link #simulate}.
 */
public final class Seed {
    public static final long VALUE = Day.seed();

    private static final String COUNT = "penstock.seeds";

    private Seed() {}

    /** Returns consecutive seeds that begin with {@link #VALUE}. */
    public static LongStream draw(int usualCount) {
        return LongStream.range(VALUE, VALUE + Integer.getInteger(COUNT, usualCount));
    }

    /** Runs the test with each seed. A failure names its seed and the options that repeat it. */
    public static void forEach(LongStream seeds, LongConsumer test) {
        seeds.forEach(seed -> {
            try {
                test.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "The seed %d fails. Repeat it with -Dpenstock.seed=%d -D%s=1.%n%s"
                                .formatted(seed, seed, COUNT, e),
                        e);
            }
        });
    }

    /**
     * Runs the drawn seeds, and then as many of the fixed seeds as it takes to satisfy {@code coverage}. That assertion must only require
     * minimum counts, and the fixed seeds must reach them without help, because the result would otherwise depend on the day. If
     * {@code penstock.seeds} is set, only the drawn seeds run.
     */
    public static void simulate(int usualCount, LongStream fixed, LongConsumer test, Runnable coverage) {
        forEach(draw(usualCount), test);
        if (Integer.getInteger(COUNT) == null) {
            for (long seed : fixed.toArray()) {
                if (passes(coverage)) {
                    return;
                }
                forEach(LongStream.of(seed), test);
            }
            coverage.run();
        }
    }

    private static boolean passes(Runnable assertion) {
        try {
            assertion.run();
            return true;
        } catch (AssertionError notYet) {
            return false;
        }
    }

    /** Adds the options that repeat the run to each failure of a class whose tests do not use {@link #forEach}. */
    public static final class InFailures implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
            if (failure instanceof TestAbortedException) {
                throw failure;
            }
            String count = Integer.getInteger(COUNT) == null ? "" : " -D" + COUNT + "=" + Integer.getInteger(COUNT);
            throw new AssertionError(
                    "Repeat this run with -Dpenstock.seed=%d%s.%n%s".formatted(VALUE, count, failure), failure);
        }
    }
}
