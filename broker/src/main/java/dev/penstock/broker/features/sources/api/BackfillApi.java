package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Copies of tables' existing rows into the stream of their source. Thread-safe. */
public final class BackfillApi {

    private static final int MAX_NAME_BYTES = 63;
    private static final int MAX_WHERE_CHARACTERS = 4_096;
    private static final int MAX_RATE = 1_000_000;

    private final BackfillService backfills;
    private final ReaderPool readers;

    BackfillApi(BackfillService backfills, ReaderPool readers) {
        this.backfills = backfills;
        this.readers = readers;
    }

    /** {@code POST /v1/sources/{source}/backfills}: 201, or 200 if every backfill that it asks for runs already. */
    CompletableFuture<Response> start(Exchange exchange) {
        exchange.request().onlyQuery();
        String source = source(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String table = members.requiredText("table");
        String where = members.text("where").orElse("");
        int rate = (int) members.integer("rows_per_second", 1, MAX_RATE).orElse(0);
        Optional<String> group = members.text("group").map(GroupNames::checkedGroup);
        members.end();
        if (where.length() > MAX_WHERE_CHARACTERS) {
            throw HttpFailure.invalid("expected a 'where' of at most " + MAX_WHERE_CHARACTERS + " characters");
        }
        if (group.isPresent()) {
            return startForGroup(source, group.get(), table, where, rate);
        }
        return readers.read(() -> {
                    List<String> tables = tables(backfills, source, table);
                    return new Plan(tables, backfills.recipients(source, tables, ""), backfills.list(source));
                })
                .thenCompose(plan -> backfills
                        .startEach(source, plan.tables(), where, rate, plan.known())
                        .thenApply(started -> started(source, started, isPattern(table), plan.recipients())));
    }

    private CompletableFuture<Response> startForGroup(
            String source, String group, String table, String where, int rate) {
        return readers.read(() -> backfills.list(source))
                .thenCompose(known -> readers.read(
                                () -> backfills.exclusive().target(source, group, tables(backfills, source, table)))
                        .thenCompose(target -> backfills
                                .exclusive()
                                .start(target, where, rate, known)
                                .thenApply(
                                        started -> started(source, started, isPattern(table), target.recipients()))));
    }

    private record Plan(List<String> tables, BackfillRecipients recipients, List<BackfillState> known) {}

    /** The response is the first backfill, so that it has one form for names and patterns. */
    private Response started(
            String source, List<BackfillService.Started> all, boolean ofPattern, BackfillRecipients recipients) {
        int status = all.stream().allMatch(BackfillService.Started::existed) ? 200 : 201;
        long logIndex =
                all.stream().mapToLong(BackfillService.Started::logIndex).max().orElseThrow();
        return GroupResponses.json(status, logIndex, out -> {
            out.writeStartObject();
            writeMembers(out, source, all.get(0).backfill());
            out.writeObjectField("recipients", recipients);
            if (ofPattern) {
                out.writeArrayFieldStart("backfills");
                for (BackfillService.Started one : all) {
                    write(out, source, one.backfill());
                }
                out.writeEndArray();
            }
            out.writeEndObject();
        });
    }

    /** Returns the table of this name, or the published tables that this pattern matches. Never empty. */
    public static List<String> tables(BackfillService backfills, String source, String text) {
        if (!isPattern(text)) {
            return List.of(checkedTable(text).text());
        }
        backfills.checkSource(source);
        List<String> tables = backfills.tables(
                source, new TableFilter(List.of(TablePattern.parseOrPublic(text).text())));
        if (tables.isEmpty()) {
            throw HttpFailure.invalid("expected a pattern that matches a table which source '" + source
                    + "' publishes, but got '" + HttpFailure.shown(text) + "'");
        }
        return tables;
    }

    private static boolean isPattern(String text) {
        try {
            return TablePattern.parseOrPublic(text).name().isEmpty();
        } catch (IllegalArgumentException neither) {
            return false;
        }
    }

    static TableName checkedTable(String text) {
        try {
            TableName table = TableName.parseOrPublic(text);
            if (isPossible(table.schema()) && isPossible(table.table())) {
                return table;
            }
        } catch (IllegalArgumentException e) {
            // as one that is too long
        }
        throw HttpFailure.invalid("expected a table as " + TableName.RULE + "; names of 1 to " + MAX_NAME_BYTES
                + " bytes; but got '" + HttpFailure.shown(text) + "'");
    }

    private static boolean isPossible(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
    }

    /** {@code GET /v1/sources/{source}/backfills}. */
    CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        String source = source(exchange);
        return readers.read(() -> backfills.list(source))
                .thenApply(all -> Response.of(200, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeArrayFieldStart("backfills");
                    for (BackfillState backfill : all) {
                        write(out, source, backfill);
                    }
                    out.writeEndArray();
                    out.writeEndObject();
                })));
    }

    /** {@code GET /v1/sources/{source}/backfills/{backfill}}. */
    CompletableFuture<Response> show(Exchange exchange) {
        exchange.request().onlyQuery();
        String source = source(exchange);
        long id = id(exchange);
        return readers.read(() -> backfills.show(source, id)).thenApply(found -> respond(200, source, found));
    }

    /** {@code POST /v1/sources/{source}/backfills/{backfill}/pause}, {@code resume} and {@code cancel}. */
    CompletableFuture<Response> change(Exchange exchange, Phase to) {
        exchange.request().onlyQuery();
        String source = source(exchange);
        return backfills
                .change(source, id(exchange), to)
                .thenApply(changed -> respond(200, source, changed.backfill()).withLogIndex(changed.logIndex()));
    }

    static String source(Exchange exchange) {
        return GroupNames.checked(exchange.parameter("source"), "source");
    }

    private static long id(Exchange exchange) {
        String text = exchange.parameter("backfill");
        if (!text.matches("[0-9]{1,18}")) {
            throw HttpFailure.invalid("expected the number of a backfill, but got '" + HttpFailure.shown(text) + "'");
        }
        return Long.parseLong(text);
    }

    private Response respond(int status, String source, BackfillState backfill) {
        return Response.of(status, Response.JSON, Json.bytes(out -> write(out, source, backfill)));
    }

    private void write(JsonGenerator out, String source, BackfillState backfill) throws IOException {
        out.writeStartObject();
        writeMembers(out, source, backfill);
        out.writeEndObject();
    }

    private void writeMembers(JsonGenerator out, String source, BackfillState backfill) throws IOException {
        out.writeNumberField("id", backfill.id());
        out.writeStringField("source", source);
        out.writeStringField("table", TableName.text(backfill.schema(), backfill.table()));
        if (backfill.isExclusive()) {
            out.writeStringField(
                    "group", backfills.exclusive().groupOf(backfill).orElse(null));
        }
        out.writeStringField("where", backfill.where().isEmpty() ? null : backfill.where());
        if (backfill.rowsPerSecond() == 0) {
            out.writeNullField("rows_per_second");
        } else {
            out.writeNumberField("rows_per_second", backfill.rowsPerSecond());
        }
        out.writeStringField("state", backfill.phase().name().toLowerCase(Locale.ROOT));
        out.writeNumberField("rows", backfill.rows());
        out.writeNumberField("estimated_rows", backfill.estimate());
        out.writeNumberField("chunks", backfill.chunks());
        out.writeStringField(
                "started_at", Instant.ofEpochMilli(backfill.startedWallMillis()).toString());
        out.writeStringField(
                "changed_at", Instant.ofEpochMilli(backfill.changedWallMillis()).toString());
        long millis = backfill.changedWallMillis() - backfill.startedWallMillis();
        out.writeNumberField("average_rows_per_second", millis <= 0 ? 0 : backfill.rows() * 1_000 / millis);
        out.writeStringField(
                "reason",
                backfill.reason().isEmpty() ? backfills.wait(source, backfill).orElse(null) : backfill.reason());
    }
}
