package dev.penstock.cluster.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * The results of a measurement in rounds. Each round runs all that is compared, so that a change in the machine's load affects all alike.
 *
 * @param <K> names a quantity
 */
public record Rounds<K>(List<Map<K, Double>> results) {

    /** Runs the round with this number, which begins at 1, and returns a value for each quantity. */
    public interface Round<K> {
        Map<K, Double> run(int number) throws Exception;
    }

    /** Runs rounds whose results do not count, for as long as the condition holds for the number of the next. */
    public static <K> void warmUp(IntPredicate goesOn, Round<K> round) throws Exception {
        for (int number = 1; goesOn.test(number); number++) {
            round.run(number);
        }
    }

    public static <K> Rounds<K> measure(int count, Round<K> round) throws Exception {
        List<Map<K, Double>> results = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            results.add(round.run(number));
        }
        return new Rounds<>(results);
    }

    public Samples of(K quantity) {
        return new Samples(results.stream().mapToDouble(round -> Objects.requireNonNull(round.get(quantity))));
    }
}
