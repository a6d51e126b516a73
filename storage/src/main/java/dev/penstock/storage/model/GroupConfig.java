package dev.penstock.storage.model;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Configuration of a consumer group. The machine stores it, and compares it for idempotent creation. The leader's
 * planner evaluates the filter.
 *
 * @param visibilityMillis default visibility timeout
 * @param maxDeliveries deliveries until a message becomes a dead letter; 0 = unlimited
 * @param delayMillis delay of an event's first delivery
 * @param receiveWaitMillis wait of an SQS receive that names none
 * @param hold retention pin: the log is not trimmed beyond this group's low watermark, within the stream's limit for
 *     that
 * @param queue settings of a message queue; empty = a group over changes
 * @param keyColumns columns that replace the row's key for the order, by {@linkplain KeyColumns table}; ordered groups only
 * @param deadLetterGroup name of the dead-letter target: its messages come from this group's dead letters while it
 *     exists with the same stream; empty = dead letters are kept
 * @param settings further settings, of which the machine interprets only the {@link Backoff}
 */
public record GroupConfig(
        long visibilityMillis,
        int maxDeliveries,
        Ordering ordering,
        Mode mode,
        EventFilter filter,
        long delayMillis,
        long receiveWaitMillis,
        boolean hold,
        Optional<QueueConfig> queue,
        String deadLetterGroup,
        SortedMap<String, List<String>> keyColumns,
        TaggedFields settings) {

    public static final long DEFAULT_VISIBILITY_MILLIS = 30_000;

    /** The further setting that holds the transform. The machine only copies it, for dead letters that leave the group. */
    public static final int TRANSFORM_TAG = 1;

    /** The further setting with the end of the group. The machine reads its first eight bytes, which are a stored offset. */
    public static final int END_TAG = 7;

    /** The further setting with the type of a sink. The machine only looks whether it is there. */
    public static final int SINK_TAG = 10;

    /** The further setting with the limit of messages in flight. The machine only reports when a lease of such a group ends. */
    public static final int MAX_IN_FLIGHT_TAG = 43;

    /** Order of deliveries. The code is stored format: never renumber. */
    public enum Ordering {
        NONE(0),
        KEY(1);

        private final int code;

        Ordering(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    public enum Mode implements Coded {
        CHANGES(0),
        ROWS(1);

        private final int code;

        Mode(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public GroupConfig {
        TreeMap<String, List<String>> columns = new TreeMap<>();
        keyColumns.forEach((table, names) -> columns.put(table, List.copyOf(names)));
        keyColumns = Collections.unmodifiableSortedMap(columns);
    }

    /** A configuration without further settings, as the released commands have it. */
    public GroupConfig(
            long visibilityMillis,
            int maxDeliveries,
            Ordering ordering,
            Mode mode,
            EventFilter filter,
            long delayMillis,
            long receiveWaitMillis,
            boolean hold,
            Optional<QueueConfig> queue,
            String deadLetterGroup,
            SortedMap<String, List<String>> keyColumns) {
        this(
                visibilityMillis,
                maxDeliveries,
                ordering,
                mode,
                filter,
                delayMillis,
                receiveWaitMillis,
                hold,
                queue,
                deadLetterGroup,
                keyColumns,
                TaggedFields.NONE);
    }

    /** Returns whether the leader writes the group's messages to a destination other than a webhook's endpoint. Only the machine asks this. */
    public boolean isSink() {
        return settings.has(SINK_TAG);
    }

    /** Returns the offset from which the group gets no events, or {@link Long#MAX_VALUE} if it has no end. */
    public long endOffset() {
        byte[] end = settings.get(END_TAG);
        return end.length < Long.BYTES ? Long.MAX_VALUE : ByteBuffer.wrap(end).getLong();
    }

    /** Returns whether the group's retention pin keeps events, if this is its low watermark. */
    public boolean holds(long lowWatermark) {
        return hold && lowWatermark < endOffset();
    }

    public GroupConfig withSettings(TaggedFields replaced) {
        return new GroupConfig(
                visibilityMillis,
                maxDeliveries,
                ordering,
                mode,
                filter,
                delayMillis,
                receiveWaitMillis,
                hold,
                queue,
                deadLetterGroup,
                keyColumns,
                replaced);
    }

    /** Returns the same configuration with the ordering by key. */
    public GroupConfig ordered() {
        return new GroupConfig(
                visibilityMillis,
                maxDeliveries,
                Ordering.KEY,
                mode,
                filter,
                delayMillis,
                receiveWaitMillis,
                hold,
                queue,
                deadLetterGroup,
                keyColumns,
                settings);
    }

    /** Every change, unordered, default visibility timeout, unlimited deliveries. */
    public static GroupConfig defaults() {
        return new Builder().build();
    }

    public static final class Builder {
        private long visibilityMillis = DEFAULT_VISIBILITY_MILLIS;
        private int maxDeliveries;
        private Ordering ordering = Ordering.NONE;
        private Mode mode = Mode.CHANGES;
        private List<String> tables = List.of();
        private List<String> actions = List.of();
        private String where = "";
        private long delayMillis;
        private long receiveWaitMillis;
        private boolean hold;
        private Optional<QueueConfig> queue = Optional.empty();
        private String deadLetterGroup = "";
        private SortedMap<String, List<String>> keyColumns = new TreeMap<>();

        public Builder visibilityMillis(long millis) {
            visibilityMillis = millis;
            return this;
        }

        public Builder maxDeliveries(int deliveries) {
            maxDeliveries = deliveries;
            return this;
        }

        public Builder ordering(Ordering order) {
            ordering = order;
            return this;
        }

        public Builder mode(Mode delivered) {
            mode = delivered;
            return this;
        }

        public Builder filter(EventFilter filter) {
            return tables(filter.tables()).actions(filter.actions()).where(filter.where());
        }

        public Builder tables(List<String> names) {
            tables = names;
            return this;
        }

        public Builder actions(List<String> words) {
            actions = words;
            return this;
        }

        public Builder where(String expression) {
            where = expression;
            return this;
        }

        public Builder delayMillis(long millis) {
            delayMillis = millis;
            return this;
        }

        public Builder receiveWaitMillis(long millis) {
            receiveWaitMillis = millis;
            return this;
        }

        public Builder hold(boolean holds) {
            hold = holds;
            return this;
        }

        public Builder queue(QueueConfig settings) {
            queue = Optional.of(settings);
            return this;
        }

        public Builder deadLetterGroup(String name) {
            deadLetterGroup = name;
            return this;
        }

        public Builder keyColumns(Map<String, List<String>> byTable) {
            keyColumns = new TreeMap<>(byTable);
            return this;
        }

        public GroupConfig build() {
            return new GroupConfig(
                    visibilityMillis,
                    maxDeliveries,
                    ordering,
                    mode,
                    new EventFilter(tables, actions, where),
                    delayMillis,
                    receiveWaitMillis,
                    hold,
                    queue,
                    deadLetterGroup,
                    keyColumns);
        }
    }
}
