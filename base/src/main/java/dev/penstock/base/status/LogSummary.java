package dev.penstock.base.status;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node's applied state holds.
 *
 * @param streams in the order of their creation
 * @param sources by name, the configured one first
 * @param skipped terms of the entries that operators had the cluster skip, by index
 */
public record LogSummary(List<StreamEnd> streams, Map<String, SourcePosition> sources, Map<Long, Long> skipped) {

    public static final LogSummary EMPTY = new LogSummary(List.of(), Map.of(), Map.of());

    public LogSummary {
        streams = List.copyOf(streams);
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
        skipped = Collections.unmodifiableMap(new TreeMap<>(skipped));
    }

    /**
     * @param end offset after the last event
     * @param digest chained digest of all events up to there, in hexadecimal digits
     */
    public record StreamEnd(int id, String name, long end, String digest) {}

    /**
     * @param bound LSN up to which Postgres may have been told that the changes are stored
     * @param last LSN of the last stored change; empty before the source's first start
     */
    public record SourcePosition(String bound, Optional<String> last) {}
}
