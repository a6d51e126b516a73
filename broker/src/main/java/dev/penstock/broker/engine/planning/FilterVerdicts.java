package dev.penstock.broker.engine.planning;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches which events of one batch match by their values: groups with the same expression evaluate it once.
 * Thread-safe: a race evaluates twice, to the same result.
 */
final class FilterVerdicts {

    /** Remembered for a batch, a byte for each event. */
    static final int MAX_EXPRESSIONS = 8;

    /** Not evaluated yet. */
    static final byte UNKNOWN = 0;

    static final byte WANTED = 1;
    static final byte UNWANTED = 2;

    private final int size;
    private final Map<String, byte[]> byExpression = new ConcurrentHashMap<>();

    FilterVerdicts(int size) {
        this.size = size;
    }

    byte get(String expression, int i) {
        byte[] verdicts = byExpression.get(expression);
        return verdicts == null ? UNKNOWN : verdicts[i];
    }

    void put(String expression, int i, byte verdict) {
        byte[] verdicts = byExpression.get(expression);
        if (verdicts == null && byExpression.size() < MAX_EXPRESSIONS) {
            verdicts = byExpression.computeIfAbsent(expression, text -> new byte[size]);
        }
        if (verdicts != null) {
            verdicts[i] = verdict;
        }
    }
}
