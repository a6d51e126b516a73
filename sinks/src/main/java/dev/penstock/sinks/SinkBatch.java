package dev.penstock.sinks;

import java.util.List;

/**
 * The events of one call of {@link Sink#send}. There is at least one, and each has its JSON, key and offset.
 *
 * @param generation rises with each seek of the group, after which offsets that were accepted are wanted again
 * @param deliveries how often the first event has been delivered, including this time
 */
public record SinkBatch(List<SinkEvent> events, long generation, int deliveries) {}
