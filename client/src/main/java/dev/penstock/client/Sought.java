package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of a seek.
 *
 * @param from offset before the seek
 * @param to offset after the seek; with a dry run the offset that the group would have
 * @param events number of events from {@code to} on, before the filter
 * @param matching what the group's filter selects; null unless it was a dry run
 * @param moved number of events between the two offsets, negative backwards; null unless a restore has made the offsets jump there
 * @param warnings about the gaps that the group has before it, and about rows that the seek can leave in old states
 * @param until the offset before which the group ends; null if it has no end
 */
public record Sought(
        String from,
        String to,
        long events,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Matching matching,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long moved,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String until) {

    public Sought {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    /**
     * Numbers of events that the group's filter selects.
     *
     * @param events from {@code to} on
     * @param again those of them that the group has passed already
     * @param skipped those that a seek forwards passes
     * @param exact false if the numbers are estimates
     */
    public record Matching(long events, long again, long skipped, boolean exact) {}

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}
