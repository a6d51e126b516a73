package dev.penstock.broker.features.destinations.types;

import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.sinks.Sink;
import java.util.function.Supplier;

/**
 * Where a sink writes, and how.
 *
 * @param address is shown to users, so it has no secrets
 * @param place is equal for two revisions that write to the same place
 * @param sinks makes a sink that is not open yet
 */
public record Destination(String address, Object place, SinkSpec.Limits limits, Supplier<Sink> sinks) {

    public Destination(String address, SinkSpec.Limits limits, Supplier<Sink> sinks) {
        this(address, address, limits, sinks);
    }
}
