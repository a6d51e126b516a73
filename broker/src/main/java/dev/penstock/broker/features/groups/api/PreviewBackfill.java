package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.api.BackfillApi;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.EventFilter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/backfills/preview}: the tables that a backfill would copy, and who would get their rows. */
public final class PreviewBackfill implements RouteHandler {

    private final BackfillService backfills;
    private final ReaderPool readers;
    private final DefaultStream defaultStream;

    public PreviewBackfill(BackfillService backfills, ReaderPool readers, DefaultStream defaultStream) {
        this.backfills = backfills;
        this.readers = readers;
        this.defaultStream = defaultStream;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String stream = GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
        String except = members.text("name").map(GroupNames::checkedGroup).orElse("");
        Optional<String> table = members.text("table");
        if (table.isPresent() && members.has("filter")) {
            throw HttpFailure.invalid("expected either 'table' or 'filter', but got both");
        }
        EventFilter filter = FilterMembers.of(members);
        members.end();
        return readers.read(() -> {
            backfills.checkSource(stream);
            List<String> tables = table.map(text -> BackfillApi.tables(backfills, stream, text))
                    .orElseGet(() -> GroupBackfill.tables(backfills, stream, filter, "group"));
            return respond(tables, backfills.recipients(stream, tables, except));
        });
    }

    private static Response respond(List<String> tables, BackfillRecipients recipients) {
        return Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeObjectField("tables", tables);
            out.writeObjectField("recipients", recipients);
            out.writeEndObject();
        }));
    }
}
