package dev.penstock.broker.features.sources.api;

import static dev.penstock.broker.features.sources.api.SourceRequests.command;
import static dev.penstock.broker.features.sources.api.SourceRequests.ofSource;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.features.sources.BackfillAudience;
import dev.penstock.broker.features.sources.BackfillCheck;
import dev.penstock.broker.features.sources.BackfillCheck.Found;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.ExclusiveBackfills;
import dev.penstock.broker.features.sources.MissedBackfills;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Copies of tables' existing rows into the stream of their source. Thread-safe. */
public final class BackfillApi {

    private static final int MAX_NAME_BYTES = 63;

    record StartBackfillRequest(
            @Doc("`schema.table`, or a pattern such as `tenant_*.orders`. A name with `.` or `*` needs double quotes.")
            String table,

            @Doc(
                    "The only group, webhook or sink that gets the rows. Without it, the sinks that keep a copy of the table get them, and the request is refused if there is none.")
            @As(GroupNames.OfGroup.class)
            Optional<String> group,

            @Doc("An SQL condition on the rows.") @Default("") @Range(max = 4_096)
            String where,

            @Doc("The most rows in a second.") @Range(min = 1, max = 1_000_000)
            Optional<Integer> rowsPerSecond,

            @Doc(
                    "Adds rows only as quickly as `group` takes them, so that new changes do not wait behind them. It has no effect for a sink.")
            @Default("false")
            boolean paced,

            @Doc(
                    "With `shared_backfill` and without `group`, everybody gets the rows: all consumers, also later ones, and the readers of the stream.")
            Optional<List<Risk>> accept) {}

    record BackfillPath(@As(SourceRequests.Name.class) String source, long backfill) {}

    record Backfills(@Safe List<Backfill> backfills) {}

    private final BackfillService backfills;
    private final ReaderPool readers;

    BackfillApi(BackfillService backfills, ReaderPool readers) {
        this.backfills = backfills;
        this.readers = readers;
    }

    /** All of them can be repeated: a running backfill is returned, and not started again. */
    List<Route> routes() {
        Stream<Route> routes = Stream.of(
                command("backfills")
                        .named("startBackfill", """
                                Copy a table's existing rows into the stream, between its changes. A repeated \
                                request gets 200 with the running backfill, whose rate it changes, or starts another \
                                one if that has ended.""")
                        .body(StartBackfillRequest.class)
                        .returns(200, Backfill.class, "The same backfill already runs.")
                        .returns(201, Backfill.class, "The backfill is queued.")
                        .fails(ErrorCode.BACKFILL_EXISTS, ErrorCode.UNKNOWN_GROUP, ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(call -> start(call.parameters().source(), call.body()))
                        .waiting(exchange -> BackfillCheck.PATIENCE_MILLIS),
                ofSource("GET", "/backfills", Access.monitor())
                        .named("listBackfills", "List the backfills of a source, sorted by number.")
                        .returns(200, Backfills.class, "The backfills, with at least the last 128 that have ended.")
                        .handle(call ->
                                readers.read(() -> list(call.parameters().source()))),
                ofBackfill("GET", "", Access.monitor())
                        .named("describeBackfill", "Get the progress of a backfill.")
                        .handle(call -> readers.read(() -> show(call.parameters()))),
                changing("pause", Phase.PAUSED, "Pause a backfill."),
                changing("resume", Phase.RUNNING, "Resume a paused backfill where it stopped."),
                changing("cancel", Phase.CANCELED, "Cancel a backfill. The rows that it has copied stay."));
        return routes.map(route -> route.onLeader(Repeat.SAFE)).toList();
    }

    private static Endpoint<BackfillPath, None, Backfill> ofBackfill(String method, String rest, Access access) {
        return ofSource(method, "/backfills/{backfill}" + rest, access)
                .parameters(BackfillPath.class)
                .returns(200, Backfill.class, "The backfill.")
                .fails(ErrorCode.UNKNOWN_BACKFILL);
    }

    private Route changing(String verb, Phase to, String text) {
        return ofBackfill("POST", "/" + verb, Access.admin())
                .named(verb + "Backfill", text)
                .ignoringBody()
                .fails(ErrorCode.BACKFILL_CHANGED)
                .handle(call -> change(call.parameters(), to));
    }

    private CompletableFuture<Reply<Backfill>> start(String source, StartBackfillRequest request) {
        if (request.paced() && request.group().isEmpty()) {
            throw HttpFailure.invalid(
                    "expected 'group' with 'paced', because a backfill follows the pace of one group");
        }
        return find(backfills, readers, source, request.table())
                .thenCompose(found -> request.group()
                        .map(group -> startForGroup(source, group, request, found))
                        .orElseGet(() -> BackfillAudience.isEverybody(request.accept())
                                ? startForAll(source, request, found)
                                : startForCopies(source, request, found)));
    }

    private CompletableFuture<Reply<Backfill>> startForCopies(
            String source, StartBackfillRequest request, Found found) {
        String where = request.where();
        int rate = request.rowsPerSecond().orElse(0);
        String table = isPattern(request.table())
                ? TablePattern.parseOrPublic(request.table()).text()
                : checkedTable(request.table()).text();
        BackfillService.Unnamed unnamed = new BackfillService.Unnamed(source, table, where, rate);
        return readers.read(() -> backfills.list(source))
                .thenCompose(known -> readers.read(() -> backfills.copies(unnamed, found))
                        .thenCompose(copies -> backfills
                                .exclusive()
                                .startEach(copies, where, rate, known)
                                .thenApply(started -> started(
                                        source,
                                        started,
                                        found.ofPattern(),
                                        ExclusiveBackfills.Target.recipientsOf(copies)))));
    }

    private CompletableFuture<Reply<Backfill>> startForAll(String source, StartBackfillRequest request, Found found) {
        String where = request.where();
        int rate = request.rowsPerSecond().orElse(0);
        return readers.read(() -> {
                    List<String> tables = found.tables();
                    BackfillRecipients recipients = backfills.recipients(source, tables);
                    backfills.check().require(found, tables, recipients, where);

                    return new Plan(
                            tables, recipients, backfills.list(source), backfills.missed(source, tables, where));
                })
                .thenCompose(plan -> backfills
                        .startEach(source, plan.tables(), where, rate, plan.known(), plan.missed())
                        .thenApply(started -> started(source, started, found.ofPattern(), plan.recipients())));
    }

    private CompletableFuture<Reply<Backfill>> startForGroup(
            String source, String group, StartBackfillRequest request, Found found) {
        String where = request.where();
        return readers.read(() -> backfills.list(source))
                .thenCompose(known -> readers.read(() -> {
                            ExclusiveBackfills.Target target =
                                    backfills.exclusive().target(source, group, found.tables(), where);
                            backfills.check().require(found, target.tables(), target.recipients(), where);
                            return target;
                        })
                        .thenCompose(target -> backfills
                                .exclusive()
                                .start(target, where, request.rowsPerSecond().orElse(0), request.paced(), known)
                                .thenApply(
                                        started -> started(source, started, found.ofPattern(), target.recipients()))));
    }

    private record Plan(
            List<String> tables, BackfillRecipients recipients, List<BackfillState> known, MissedBackfills missed) {}

    /** The response is the first backfill, so that it has one form for names and patterns. */
    private Reply<Backfill> started(
            String source, List<BackfillService.Started> all, boolean ofPattern, BackfillRecipients recipients) {
        int status = all.stream().allMatch(BackfillService.Started::existed) ? 200 : 201;
        long logIndex =
                all.stream().mapToLong(BackfillService.Started::logIndex).max().orElseThrow();
        List<Backfill> each = ofPattern || all.size() > 1
                ? all.stream().map(one -> shown(source, one.backfill())).toList()
                : List.of();
        Optional<Backfill.Begun> begun = Optional.of(new Backfill.Begun(recipients, each));
        return Reply.of(status, Backfill.of(backfills, source, all.get(0).backfill(), begun))
                .withLogIndex(logIndex);
    }

    /** Completes with the tables that a backfill of this name or pattern would read. They are at least one. */
    public static CompletableFuture<Found> find(
            BackfillService backfills, ReaderPool readers, String source, String text) {
        return readers.read(() -> tables(backfills, source, text))
                .thenCompose(tables -> backfills.check().findInTime(source, tables, isPattern(text)));
    }

    private static List<String> tables(BackfillService backfills, String source, String text) {
        if (!isPattern(text)) {
            return List.of(checkedTable(text).text());
        }
        backfills.checkSource(source);
        TableFilter pattern =
                new TableFilter(List.of(TablePattern.parseOrPublic(text).text()));
        List<String> tables = Stream.concat(
                        backfills.tables(source, pattern).stream(), backfills.partitioned(source, pattern).stream())
                .toList();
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

    private Reply<Backfills> list(String source) {
        return Reply.ok(new Backfills(
                backfills.list(source).stream().map(one -> shown(source, one)).toList()));
    }

    private Reply<Backfill> show(BackfillPath path) {
        return Reply.ok(shown(path.source(), backfills.show(path.source(), path.backfill())));
    }

    private CompletableFuture<Reply<Backfill>> change(BackfillPath path, Phase to) {
        return backfills
                .change(path.source(), path.backfill(), to)
                .thenApply(changed ->
                        Reply.ok(shown(path.source(), changed.backfill())).withLogIndex(changed.logIndex()));
    }

    private Backfill shown(String source, BackfillState state) {
        return Backfill.of(backfills, source, state, Optional.empty());
    }
}
