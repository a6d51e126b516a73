package dev.penstock.broker.features.documents.api;

import static dev.penstock.base.ports.ErrorCode.DOCUMENTS_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.RISK_NOT_ACCEPTED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.documents.DocumentFinding;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.broker.features.documents.Trial;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.TimerControl;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The routes for timers. Thread-safe. */
public record TimerApi(DocumentService timers, DefaultStream defaultStream, ReaderPool readers) {

    private static final Api API = new Api("timers", "Timers send a row when its time has come.");

    record TimerPath(@As(DocumentApi.Name.class) String timer) {}

    static final class NewSettings extends SettingMembers.Given {
        NewSettings() {
            super(TimerSettings.ALL, false);
        }
    }

    static final class ChangedSettings extends SettingMembers.Given {
        ChangedSettings() {
            super(TimerSettings.ALL, true);
        }
    }

    record TimerRule(
            @As(GroupNames.OfStream.class) Optional<String> stream,
            @JsonUnwrapped @As(NewSettings.class) SettingValues settings) {
        DocumentRequest request() {
            return DocumentRequest.ofTimer(TimerSettings.ofCreation(settings, Optional.empty()));
        }
    }

    record NewTimer(
            @Doc("The firings are inserts into the derived table `timers.NAME`.") @As(DocumentApi.Name.class)
            String name,

            @JsonUnwrapped TimerRule rule) {}

    @Doc(
            "A member that is left out keeps its value unless its description says otherwise, and a list replaces the present one.")
    record TimerChange(
            @JsonUnwrapped @As(ChangedSettings.class) SettingValues settings) {}

    record PendingRow(
            @Doc("The text of each column of the primary key.")
            Map<String, String> key,

            Instant dueAt) {}

    record TimerCheck(
            List<DocumentFinding> findings,

            @Doc("How many rows are overdue, if the timer is not stored.")
            Optional<Long> overdue,

            @Doc("The next ten rows.") List<PendingRow> next) {}

    record TimerList(@Safe List<DescribedTimer> timers) {}

    public List<Route> routes() {
        return Stream.concat(
                        ofStore(),
                        Stream.concat(ofDatabase(), ofControl())
                                .map(route -> route.waiting(exchange -> DocumentApi.DATABASE_MILLIS)))
                .toList();
    }

    private Stream<Route> ofStore() {
        return Stream.of(
                API.get("/v1/timers", Access.admin().orView())
                        .named("listTimers", "List the timers.")
                        .returns(200, TimerList.class, "All timers, by name.")
                        .handle(call -> readers.read(() -> Reply.ok(new TimerList(
                                timers.list().stream().map(DescribedTimer::of).toList()))))
                        .onLeader(Repeat.SAFE),
                API.get("/v1/timers/{timer}", Access.admin().orView())
                        .named("describeTimer", "Describe a timer.")
                        .parameters(TimerPath.class)
                        .returns(200, DescribedTimer.class, "The timer.")
                        .fails(NOT_FOUND)
                        .handle(call ->
                                readers.read(() -> describe(call.parameters().timer())))
                        .onLeader(Repeat.SAFE),
                API.delete("/v1/timers/{timer}", Access.admin())
                        .named("deleteTimer", "Delete a timer. Its firings stay in the stream.")
                        .parameters(TimerPath.class)
                        .returns(204, "The timer is deleted.")
                        .fails(NOT_FOUND, DOCUMENTS_CONFLICT)
                        .handle(call ->
                                timers.remove(call.parameters().timer()).thenApply(Reply.noContent()::withLogIndex))
                        .onLeader(Repeat.NEVER));
    }

    private Reply<DescribedTimer> describe(String name) {
        DocumentStatus status = timers.named(name);
        return Reply.ok(DescribedTimer.readBy(status, timers.readersOf(status)));
    }

    private Stream<Route> ofDatabase() {
        return Stream.of(
                API.post("/v1/timers", Access.admin())
                        .named("createTimer", """
                                Add a timer, and wait up to 20 seconds until it has started. A repeated request gets \
                                200, or `DOCUMENTS_CONFLICT` for another definition.""")
                        .body(NewTimer.class)
                        .returns(201, DescribedTimer.class, "The new timer.")
                        .returns(200, DescribedTimer.class, "The same timer exists already.")
                        .fails(
                                UNKNOWN_STREAM,
                                DOCUMENTS_CONFLICT,
                                RISK_NOT_ACCEPTED,
                                SOURCE_CONFLICT,
                                SOURCE_UNAVAILABLE,
                                UPGRADE_UNFINISHED)
                        .handle(call -> create(call.body()))
                        .onLeader(Repeat.SAFE),
                API.patch("/v1/timers/{timer}", Access.admin())
                        .named("updateTimer", "Change a timer. It remembers which rows have fired.")
                        .parameters(TimerPath.class)
                        .body(TimerChange.class)
                        .returns(200, DescribedTimer.class, "The changed timer.")
                        .fails(
                                NOT_FOUND,
                                DOCUMENTS_CONFLICT,
                                RISK_NOT_ACCEPTED,
                                SOURCE_CONFLICT,
                                SOURCE_UNAVAILABLE,
                                UPGRADE_UNFINISHED)
                        .handle(call -> update(call.parameters().timer(), call.body()))
                        .onLeader(Repeat.SAFE),
                API.post("/v1/timers/check", Access.admin())
                        .named("checkNewTimer", "Check a timer and read its next rows, without storing anything.")
                        .body(TimerRule.class)
                        .returns(200, TimerCheck.class, "The findings and the rows.")
                        .fails(UNKNOWN_STREAM, SOURCE_UNAVAILABLE)
                        .handle(call -> stream(call.body())
                                .thenCompose(stream ->
                                        timers.preview(stream, call.body().request(), List.of()))
                                .thenApply(TimerApi::checked))
                        .onLeader(Repeat.SAFE),
                API.get("/v1/timers/{timer}/check", Access.admin())
                        .named("checkTimer", "Check a stored timer, and read its next rows from Postgres.")
                        .parameters(TimerPath.class)
                        .returns(200, TimerCheck.class, "The findings and the rows.")
                        .fails(NOT_FOUND, SOURCE_UNAVAILABLE)
                        .handle(call -> timers.preview(call.parameters().timer(), List.of())
                                .thenApply(TimerApi::checked))
                        .onLeader(Repeat.SAFE));
    }

    private Stream<Route> ofControl() {
        return Stream.of(
                control("pause", "pauseTimer", "Pause a timer.", Repeat.SAFE, was -> was.withPaused(true)),
                control(
                        "resume",
                        "resumeTimer",
                        "Resume a timer. The rows that have become due meanwhile fire.",
                        Repeat.SAFE,
                        was -> was.withPaused(false)),
                control(
                        "fire",
                        "fireHeldRows",
                        "Fire the late rows of a timer.",
                        Repeat.NEVER,
                        TimerControl::firingHeld),
                control(
                        "dismiss",
                        "dismissHeldRows",
                        "Dismiss the late rows of a timer, so that they never fire for their present times.",
                        Repeat.NEVER,
                        TimerControl::dismissingHeld));
    }

    private Route control(String verb, String name, String summary, Repeat repeat, UnaryOperator<TimerControl> change) {
        return API.post("/v1/timers/{timer}/" + verb, Access.admin())
                .named(name, summary)
                .parameters(TimerPath.class)
                .returns(200, DescribedTimer.class, "The timer.")
                .fails(NOT_FOUND, DOCUMENTS_CONFLICT)
                .handle(call ->
                        timers.control(call.parameters().timer(), change).thenApply(TimerApi::stored))
                .onLeader(repeat);
    }

    private CompletableFuture<Reply<DescribedTimer>> create(NewTimer body) {
        return stream(body.rule())
                .thenCompose(stream -> timers.create(new Wanted(
                        body.name(),
                        stream,
                        DocumentRequest.ofTimer(
                                TimerSettings.ofCreation(body.rule().settings(), timers.presentRequest(body.name()))))))
                .thenCompose(stored -> recorded(stored, body.rule().settings()))
                .thenApply(TimerApi::stored);
    }

    private CompletableFuture<Reply<DescribedTimer>> update(String name, TimerChange change) {
        return timers.update(
                        name,
                        was -> new Wanted(
                                        name,
                                        was.stream(),
                                        timers.presentRequest(name).orElse(was.request()))
                                .changedBy(TimerSettings.NOT_KEPT.changedBy(change.settings())),
                        true,
                        !TimerSettings.accepted(change.settings()).isEmpty())
                .thenCompose(stored -> recorded(stored, change.settings()))
                .thenApply(TimerApi::stored);
    }

    private CompletableFuture<DocumentService.Stored> recorded(DocumentService.Stored timer, SettingValues given) {
        return given.get(TimerSettings.MAX_OVERDUE).isPresent()
                ? timers.withChosenLimit(timer)
                : CompletableFuture.completedFuture(timer);
    }

    private CompletableFuture<String> stream(TimerRule rule) {
        return readers.read(() -> rule.stream().orElseGet(defaultStream::required));
    }

    private static Reply<DescribedTimer> stored(DocumentService.Stored stored) {
        return Reply.of(
                        stored.existed() ? 200 : 201,
                        DescribedTimer.of(stored.status(), stored.overdue(), stored.warnings()))
                .withLogIndex(stored.logIndex());
    }

    private static Reply<TimerCheck> checked(Trial trial) {
        List<PendingRow> next = trial.pending().stream()
                .flatMap(rows ->
                        rows.next().stream().map(row -> new PendingRow(named(rows.key(), row.key()), row.due())))
                .toList();
        return Reply.ok(new TimerCheck(trial.findings(), trial.due(), next));
    }

    private static Map<String, String> named(List<String> columns, List<String> values) {
        Map<String, String> key = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            key.put(columns.get(i), values.get(i));
        }
        return key;
    }
}
