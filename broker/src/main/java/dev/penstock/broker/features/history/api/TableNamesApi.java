package dev.penstock.broker.features.history.api;

import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.features.history.TableLookup;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import java.util.List;

/** The route that reads typed names of tables as the history of a row does, for the requests that need whole names. Thread-safe. */
record TableNamesApi(EventSearch search, ReaderPool readers) {

    record NamesQuery(
            @As(GroupNames.OfStream.class) String stream,

            @Doc(
                    "Tables or patterns, separated by commas. Without a schema a table is the one in `public`, or else the only one.")
            @Range(max = 4_096)
            String text) {}

    record ResolvedTables(
            @Doc("Each as a filter or a transform takes it. The tables need not exist.")
            List<String> tables) {}

    Route route() {
        return API.get("/v1/streams/{stream}/table-names", Access.stream())
                .named("resolveTables", "Complete the names of tables that a person has typed.")
                .parameters(NamesQuery.class)
                .returns(200, ResolvedTables.class, "The names with their schemas.")
                .fails(UNKNOWN_STREAM)
                .handle(call -> readers.search(timeOver -> {
                    try (StreamScan scan = search.scan(call.parameters().stream(), timeOver)) {
                        return Reply.ok(new ResolvedTables(
                                TableLookup.of(scan).entries(call.parameters().text())));
                    }
                }));
    }
}
