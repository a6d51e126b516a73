package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats of events in the response that follows a stream. */
enum EventFraming {
    /** One array, and the end. */
    ONCE("", Response.JSON),
    /** As {@link #ONCE}, when there are events. */
    LONG_POLL("long-poll", Response.JSON),
    SSE("sse", Response.EVENT_STREAM),
    NDJSON("ndjson", "application/x-ndjson");

    private static final List<EventFraming> ENDLESS = List.of(SSE, NDJSON);

    private final String word;
    private final String contentType;

    EventFraming(String word, String contentType) {
        this.word = word;
        this.contentType = contentType;
    }

    String contentType() {
        return contentType;
    }

    /** Whether the response goes on after what there is. */
    boolean isEndless() {
        return ENDLESS.contains(this);
    }

    /** The format that the header field {@code Accept} selects. */
    static Optional<EventFraming> accepted(Request request) {
        return ENDLESS.stream()
                .filter(framing -> request.head().asksFor(framing.contentType))
                .max(Comparator.comparingDouble(framing -> request.head().weightOf(framing.contentType)));
    }

    /** @param live the query parameter, which wins over the header */
    static EventFraming of(Request request, Optional<String> live) {
        return Stream.of(values())
                .filter(framing -> live.equals(Optional.of(framing.word)))
                .findFirst()
                .or(() -> accepted(request))
                .orElse(ONCE);
    }

    /** The begin of a response, before its first events. */
    List<byte[]> opening() {
        return this == SSE ? List.of(ascii("retry: 500\n: connected\n\n")) : List.of();
    }

    /** @param position after the page */
    List<byte[]> events(Page page, String position) {
        return page.events().isEmpty() ? events(page) : at(position, events(page));
    }

    /** Returns events with the position after them, if the format has a place for it. */
    List<byte[]> at(String position, List<byte[]> events) {
        return this == SSE
                ? Stream.concat(Stream.of(ascii("id: " + position + "\n")), events.stream())
                        .toList()
                : events;
    }

    private List<byte[]> events(Page page) {
        if (isEndless() && page.events().isEmpty()) {
            return List.of();
        }
        List<byte[]> piece = new ArrayList<>(2 + 2 * page.events().size());
        if (this == NDJSON) {
            for (RenderedEvent event : page.events()) {
                piece.add(oneLine(event.body()));
                piece.add(ascii("\n"));
            }
            return piece;
        }
        boolean sse = this == SSE;
        piece.add(ascii(sse ? "event: data\ndata: [" : "["));
        for (RenderedEvent event : page.events()) {
            if (piece.size() > 1) {
                piece.add(ascii(","));
            }
            piece.add(sse ? oneLine(event.body()) : event.body());
        }
        piece.add(ascii(sse ? "]\n\n" : "]"));
        return piece;
    }

    /** The events in one array, for many clients. */
    SharedReads.Piece shared(Page page) {
        return new SharedReads.Piece(
                Pieces.joined(events(page)),
                !page.events().isEmpty(),
                page.next(),
                page.atEnd(),
                page.events().stream()
                        .mapToLong(RenderedEvent::commitMicros)
                        .min()
                        .orElse(Long.MAX_VALUE));
    }

    /** A sign of life. */
    List<byte[]> beat() {
        return List.of(ascii(this == SSE ? ": hb\n\n" : "\n"));
    }

    /** Tells a client of server-sent events where it is. The other formats have nothing for that. */
    List<byte[]> control(String position, String cursor, boolean upToDate) {
        if (this != SSE) {
            return List.of();
        }
        return List.of(ascii("id: " + position + "\nevent: control\ndata: {\"streamNextOffset\":\"" + position
                + "\",\"streamCursor\":\"" + cursor + "\"" + (upToDate ? ",\"upToDate\":true" : "") + "}\n\n"));
    }

    /** Values of type json are as they were written; in JSON a line can end only where a blank would do. */
    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    private static byte[] oneLine(byte[] json) {
        byte[] line = json;
        for (int i = 0; i < json.length; i++) {
            if (json[i] == '\n' || json[i] == '\r') {
                line = line == json ? json.clone() : line;
                line[i] = ' ';
            }
        }
        return line;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
