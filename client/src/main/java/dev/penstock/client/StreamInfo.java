package dev.penstock.client;

import org.jspecify.annotations.Nullable;

/**
 * Description of a stream.
 *
 * @param earliest first stored offset
 * @param latest offset after the last event
 * @param events number of stored events
 * @param retention null = all events are kept
 */
public record StreamInfo(
        String name,
        String earliest,
        String latest,
        long bytes,
        long events,
        @Nullable Retention retention) {

    /**
     * @param time time for which events are kept, such as {@code 604800s}; null = no limit
     * @param bytes size of the kept events on each node; null = no limit
     * @param holdBytes size up to which events are kept for groups that hold the log
     * @param diskShare percent of the smallest disk from which on acknowledged events are deleted; null = they are not
     */
    public record Retention(
            @Nullable String time,
            @Nullable Long bytes,
            @Nullable Long holdBytes,
            @Nullable Integer diskShare) {}
}
