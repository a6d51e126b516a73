package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;

/** The part of a stream that a search has read. */
@Doc("The offsets that a search has covered, and those that the stream has on this node.")
public record Scan(
        @As(Codecs.Offset.class) long from,

        @Doc("The offset after the last one that was covered.") @As(Codecs.Offset.class)
        long to,

        @Doc("True if nothing is left in the direction of the search.")
        boolean complete,

        @As(Codecs.Offset.class) long earliest,
        @As(Codecs.Offset.class) long end) {

    public static Scan of(StreamScan.Range range) {
        return new Scan(range.from(), range.to(), range.complete(), range.earliest(), range.end());
    }
}
