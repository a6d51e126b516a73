package dev.penstock.broker.features.history.api;

import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.history.Differences;
import dev.penstock.broker.features.history.RowHistory;
import dev.penstock.broker.features.streams.api.Event;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.features.streams.api.Scan;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.json.JsonSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The route for the history of one row, as this node has it. Thread-safe. */
public record HistoryApi(EventSearch search, ReaderPool readers, CurrentReads current) {

    /** Two quoted names of Postgres. */
    private static final int MAX_TABLE_CHARACTERS = 260;

    /** More than an entry of a B-tree index holds. */
    private static final int MAX_KEY_CHARACTERS = 4_096;

    record RowQuery(
            @As(GroupNames.OfStream.class) String stream,

            @Doc(
                    "The table, as in `?table=orders&key=42`. Without a schema it is the one in `public`, or else the only one.")
            @Range(max = MAX_TABLE_CHARACTERS)
            String table,

            @Doc(
                    "The value of the primary key. For several columns it is `7,42`, `tenant=7,id=42`, or the JSON of `metadata.key`.")
            @Range(max = MAX_KEY_CHARACTERS)
            String key,

            @Doc("The member `next` of the previous response. Any node accepts it.")
            Optional<String> cursor,

            @Default("100") @As(Codecs.Limit.class) int limit,
            @JsonUnwrapped EventPreview preview) {}

    @JsonTypeName("RowHistory")
    record HistoryPage(
            String table,

            @Doc("Empty if this request has met no row of the table.")
            List<String> keyColumns,

            @Doc("The events of the row, and the truncates of its table and gaps of the stream between them.")
            List<RowVersion> versions,

            @Doc(
                    "Updates of earlier responses that were compared with `nothing`, and whose previous version was found.")
            List<RevisedUpdate> revised,

            @Doc("The primary keys of other rows that differ only in case, padding or zeros.") @Like(ObjectNode.class)
            List<JsonSlice> similarKeys,

            @Doc("Where the next request starts, or null at the end.") @Nullable
            String next,

            Scan scan) {}

    record RowVersion(
            @Like(Event.class) JsonSlice event,

            @Doc("Only if this update has changed the primary key. The history follows the row.")
            @Like(ObjectNode.class)
            Optional<JsonSlice> previousKey,

            @JsonUnwrapped Optional<Comparison> comparison) {}

    record RevisedUpdate(
            @As(Codecs.Offset.class) long offset,
            @JsonUnwrapped Comparison comparison) {}

    record Comparison(
            List<Difference> differences,

            @Doc("Where the old values come from. With `nothing`, the differences may be incomplete.")
            Differences.Basis comparedWith) {}

    record Difference(
            String column,
            @Doc("Missing if it is unknown.") Optional<JsonSlice> old,
            @JsonProperty("new") JsonSlice value,

            @Doc("True if a preview has cut one of the two values.")
            Optional<Boolean> cut) {}

    public List<Route> routes() {
        return List.of(historyRoute(), new TableNamesApi(search, readers).route());
    }

    private Route historyRoute() {
        return API.get("/v1/streams/{stream}/rows", Access.stream())
                .named("readRowHistory", "List the events of one row, newest first, with what each update has changed.")
                .parameters(RowQuery.class)
                .returns(
                        200, HistoryPage.class, "What was found in about half a second. Continue until `next` is null.")
                .fails(UNKNOWN_STREAM, NOT_FOUND)
                .handleRaw(call -> current.orRefused(
                        call.exchange(),
                        () -> readers.search(timeOver ->
                                Reply.ok(read(call.parameters(), timeOver)).toResponse())));
    }

    private HistoryPage read(RowQuery query, BooleanSupplier timeOver) {
        EventPreview preview = query.preview();
        try (StreamScan scan = search.scan(query.stream(), timeOver)) {
            RowHistory history = RowHistory.read(
                    scan, new RowHistory.Query(query.table(), query.key(), query.cursor(), query.limit()));
            return new HistoryPage(
                    history.table().text(),
                    history.keyColumns(),
                    history.versions().stream()
                            .map(version -> new RowVersion(
                                    JsonSlice.of(preview.of(version.event())),
                                    version.previousKey().map(JsonSlice::of),
                                    version.differences().map(update -> compared(update, preview))))
                            .toList(),
                    history.revised().stream()
                            .map(update ->
                                    new RevisedUpdate(scan.stream().shown(update.offset()), compared(update, preview)))
                            .toList(),
                    history.similarKeys().stream().map(JsonSlice::of).toList(),
                    history.next().orElse(null),
                    Scan.of(history.scanned()));
        }
    }

    private static Comparison compared(Differences.OfUpdate update, EventPreview preview) {
        int maxBytes = preview.valueBytes(
                update.columns().stream().flatMap(HistoryApi::values).toList());
        UnaryOperator<JsonSlice> shown =
                value -> value.length() > maxBytes ? EventPreview.beginning(value, maxBytes) : value;
        List<Difference> differences = new ArrayList<>();
        for (Differences.Column column : update.columns()) {
            boolean isCut = values(column).anyMatch(value -> value.length() > maxBytes);
            differences.add(new Difference(
                    column.name(),
                    column.oldValue().map(shown),
                    shown.apply(column.newValue()),
                    isCut ? Optional.of(true) : Optional.empty()));
        }
        return new Comparison(differences, update.basis());
    }

    private static Stream<JsonSlice> values(Differences.Column column) {
        return Stream.concat(column.oldValue().stream(), Stream.of(column.newValue()));
    }
}
