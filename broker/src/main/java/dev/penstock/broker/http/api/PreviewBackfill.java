package dev.penstock.broker.http.api;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.groups.ReaderPool;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.ports.DefaultStream;
import dev.penstock.broker.sources.BackfillRecipients;
import dev.penstock.broker.sources.BackfillService;
import dev.penstock.storage.model.EventFilter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/backfills/preview}: the tables that a backfill would copy, and who would get their rows. */
final class PreviewBackfill implements RouteHandler {

    private final BackfillService backfills;
    private final ReaderPool readers;
    private final DefaultStream defaultStream;

    PreviewBackfill(BackfillService backfills, ReaderPool readers, DefaultStream defaultStream) {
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
