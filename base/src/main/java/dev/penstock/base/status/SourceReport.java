package dev.penstock.base.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A source as its leader sees it.
 *
 * @param missing by group: tables and columns that the group needs and the publication does not have
 * @param unreadValues why its events lack large values that it should read
 */
public record SourceReport(
        SourceProgress progress,
        SourceMeasures measures,
        Map<String, List<String>> missing,
        List<String> unreadValues) {

    public SourceReport {
        missing = Collections.unmodifiableMap(new TreeMap<>(missing));
        unreadValues = List.copyOf(unreadValues);
    }

    public SourceReport(SourceProgress progress, SourceMeasures measures, Map<String, List<String>> missing) {
        this(progress, measures, missing, List.of());
    }
}
