package dev.penstock.sinks.types.settings;

import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The settings that all sinks have. They are stored among the tagged fields of the sink's group. Stateless. */
public final class SinkSettings {

    /** Version 0.2.0 gave each sink this {@code max_deliveries} by default. A repeated request or a file that names none keeps it. */
    public static final int RELEASED_MAX_DELIVERIES = 10;

    /** The highest and usual {@code batch_size}, from which batches may grow. */
    public static final int GROWING_BATCH_SIZE = 1_000;

    private static final long MAX_TIMEOUT_MILLIS = TimeUnit.HOURS.toMillis(1);

    public static final Setting<Long> TIMEOUT = Setting.tagged(
                    12,
                    Feature.SINKS,
                    "timeout",
                    ValueType.duration(1_000, MAX_TIMEOUT_MILLIS),
                    "Time that the destination may take for a batch, from 1s to 1h.")
            .byDefault(30_000L)
            .safe();

    public static final Setting<Integer> BATCH_SIZE = Setting.tagged(
                    13,
                    Feature.SINKS,
                    "batch_size",
                    ValueType.integer(1, GROWING_BATCH_SIZE),
                    "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000.")
            .byDefault(GROWING_BATCH_SIZE)
            .safe();

    public static final List<Setting<?>> SHARED = List.of(TIMEOUT, BATCH_SIZE);

    private SinkSettings() {}

    /** Returns after how many deliveries a refused event becomes a dead letter, or 0 if the sink does not ask for dead letters. */
    public static int maxDeliveries(GroupConfig sink) {
        return sink.maxDeliveries() == 0 && !sink.deadLetterGroup().isEmpty()
                ? RELEASED_MAX_DELIVERIES
                : sink.maxDeliveries();
    }
}
