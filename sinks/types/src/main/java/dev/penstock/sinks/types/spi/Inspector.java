package dev.penstock.sinks.types.spi;

import dev.penstock.base.ports.Hazard;
import dev.penstock.sinks.Sink;
import java.util.List;

/** A sink whose test also finds what would make the destination differ from its source without a failure. */
public interface Inspector extends Sink {

    /** Returns what the last check has found. */
    List<Hazard> hazards();

    static List<Hazard> hazardsOf(Sink sink) {
        return sink instanceof Inspector inspector ? inspector.hazards() : List.of();
    }
}
