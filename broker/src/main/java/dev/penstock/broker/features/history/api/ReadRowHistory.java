package dev.penstock.broker.features.history.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.history.Differences;
import dev.penstock.broker.features.history.RowHistory;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.features.streams.api.ReadEvents;
import dev.penstock.broker.features.streams.api.SearchEvents;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.StreamState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** {@code GET /v1/streams/{stream}/rows}: the history of one row, as this node has it. */
public final class ReadRowHistory implements RouteHandler {

    private static final int DEFAULT_VERSIONS = 100;

    /** Two quoted names of Postgres. */
    private static final int MAX_TABLE_CHARACTERS = 260;

    /** More than an entry of a B-tree index holds. */
    private static final int MAX_KEY_CHARACTERS = 4_096;

    private final EventSearch search;
    private final ReaderPool readers;

    public ReadRowHistory(EventSearch search, ReaderPool readers) {
        this.search = search;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery("table", "key", "cursor", "limit", "preview");
        String stream = GroupNames.ofStream(exchange);
        EventPreview preview = EventPreview.of(request);
        RowHistory.Query query = new RowHistory.Query(
                required(request, "table", MAX_TABLE_CHARACTERS),
                required(request, "key", MAX_KEY_CHARACTERS),
                request.query("cursor"),
                request.query("limit").map(ReadEvents::limit).orElse(DEFAULT_VERSIONS));
        return readers.search(timeOver -> {
            try (StreamScan scan = search.scan(stream, timeOver)) {
                RowHistory history = RowHistory.read(scan, query);
                return Response.of(200, Response.JSON, Json.pieces(out -> write(out, history, scan.stream(), preview)));
            }
        });
    }

    private static String required(Request request, String name, int maxCharacters) {
        String text = request.query(name)
                .orElseThrow(() -> HttpFailure.invalid(
                        "the query parameter '" + name + "' is missing; ask for a row as in ?table=orders&key=42"));
        if (text.length() > maxCharacters) {
            throw HttpFailure.invalid("expected at most " + maxCharacters + " characters for '" + name + "'");
        }
        return text;
    }

    private static void write(JsonGenerator out, RowHistory history, StreamState stream, EventPreview preview)
            throws IOException {
        out.writeStartObject();
        out.writeStringField("table", history.table().text());
        GroupResponses.writeTexts(out, "key_columns", history.keyColumns());
        out.writeArrayFieldStart("versions");
        for (RowHistory.Version version : history.versions()) {
            out.writeStartObject();
            Json.writeRaw(out, "event", JsonSlice.of(preview.of(version.event())));
            if (version.previousKey().isPresent()) {
                Json.writeRaw(
                        out, "previous_key", JsonSlice.of(version.previousKey().get()));
            }
            if (version.differences().isPresent()) {
                write(out, version.differences().get(), preview);
            }
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeArrayFieldStart("revised");
        for (Differences.OfUpdate update : history.revised()) {
            out.writeStartObject();
            out.writeStringField("offset", Offsets.format(stream.shown(update.offset())));
            write(out, update, preview);
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeArrayFieldStart("similar_keys");
        for (byte[] key : history.similarKeys()) {
            out.writeRawValue(new String(key, StandardCharsets.UTF_8));
        }
        out.writeEndArray();
        out.writeStringField("next", history.next().orElse(null));
        SearchEvents.writeScan(out, history.scanned());
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, Differences.OfUpdate update, EventPreview preview) throws IOException {
        int maxBytes = preview.valueBytes(update.columns().stream()
                .flatMap(column -> Stream.concat(column.oldValue().stream(), Stream.of(column.newValue())))
                .toList());
        UnaryOperator<JsonSlice> shown =
                value -> value.length() > maxBytes ? EventPreview.beginning(value, maxBytes) : value;
        out.writeArrayFieldStart("differences");
        for (Differences.Column column : update.columns()) {
            out.writeStartObject();
            out.writeStringField("column", column.name());
            if (column.oldValue().isPresent()) {
                Json.writeRaw(out, "old", shown.apply(column.oldValue().get()));
            }
            Json.writeRaw(out, "new", shown.apply(column.newValue()));
            if (column.newValue().length() > maxBytes
                    || column.oldValue().filter(old -> old.length() > maxBytes).isPresent()) {
                out.writeBooleanField("cut", true);
            }
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeStringField("compared_with", update.basis().name().toLowerCase(Locale.ROOT));
    }
}
