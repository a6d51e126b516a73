package dev.penstock.sinks.types.spi;

import dev.penstock.base.ports.Hazard;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A sink whose test also finds what would make the destination differ from its source without a failure. */
public interface Inspector extends Sink {

    /** Returns what the last check has found. */
    List<Hazard> hazards();

    /** Like {@link #check(List)}, but it skips nothing for lack of time. It ends early only if its thread is interrupted. */
    CompletableFuture<Outcome> inspect(List<SinkEvent> samples) throws Exception;

    static CompletableFuture<Outcome> inspect(Sink sink, List<SinkEvent> samples) throws Exception {
        return sink instanceof Inspector inspector ? inspector.inspect(samples) : sink.check(samples);
    }

    static List<Hazard> hazardsOf(Sink sink) {
        return sink instanceof Inspector inspector ? inspector.hazards() : List.of();
    }
}
