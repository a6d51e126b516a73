package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.status.ClusterReport;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.replicator.flow.AcceptedGap;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.ClusterPaused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sources: their state, and commands of operators. Thread-safe. */
final class SourceApi {

    private static final Set<String> HELD_BACK = Set.of("slot_exists", "backup_foreign");

    private final AppliedState state;
    private final ClusterReport cluster;
    private final SourceControl control;
    private final SourceFigures figures;
    private final BackfillService backfills;
    private final ReaderPool readers;

    SourceApi(
            AppliedState state,
            ClusterReport cluster,
            SourceControl control,
            SourceFigures figures,
            BackfillService backfills,
            ReaderPool readers) {
        this.state = state;
        this.cluster = cluster;
        this.control = control;
        this.figures = figures;
        this.backfills = backfills;
        this.readers = readers;
    }

    /** @param live empty if no node knows of it: it is not configured any more */
    private record Source(SourceState known, Optional<ClusterReport.Source> live) {}

    /** {@code GET /v1/sources}. */
    CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        return sources(all -> Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeArrayFieldStart("sources");
            for (Source source : all) {
                write(out, source, List.of());
            }
            out.writeEndArray();
            out.writeEndObject();
        })));
    }

    /** {@code GET /v1/sources/{source}}. */
    CompletableFuture<Response> show(Exchange exchange) {
        exchange.request().onlyQuery();
        return show(BackfillApi.source(exchange), 200, List.of());
    }

    CompletableFuture<Response> show(String name, int status, List<String> warnings) {
        return sources(all -> all.stream()
                .filter(source -> source.known().name().equals(name))
                .findFirst()
                .map(source -> Response.of(status, Response.JSON, Json.bytes(out -> write(out, source, warnings))))
                .orElseThrow(() -> unknown(name)));
    }

    private CompletableFuture<Response> sources(Function<List<Source>, Response> response) {
        return cluster.report().thenCompose(report -> readers.read(() -> response.apply(sources(report))));
    }

    private List<Source> sources(ClusterReport.Cluster report) {
        var live = report.sources().stream()
                .collect(Collectors.toMap(ClusterReport.Source::name, Function.identity(), (one, other) -> one));
        try (MachineView view = state.openView()) {
            return Stream.concat(known(view).stream(), heldBack(view, report))
                    .map(known -> new Source(known, Optional.ofNullable(live.get(known.name()))))
                    .toList();
        }
    }

    /** The log does not know the source of the configuration while it waits for an operator's decision about its slot. */
    private Stream<SourceState> heldBack(MachineView view, ClusterReport.Cluster report) {
        Stream<String> waiting = report.sources().stream()
                .filter(source -> HELD_BACK.contains(source.code()))
                .map(ClusterReport.Source::name);
        return Stream.concat(waiting, view.takeover().slots().keySet().stream())
                .distinct()
                .filter(name ->
                        known(view).stream().noneMatch(source -> source.name().equals(name)))
                .flatMap(name -> figures.described(name).stream());
    }

    /** Sources that were added and not reached yet have a description only. */
    private static List<SourceState> known(MachineView view) {
        List<SourceState> known = new ArrayList<>(view.sources());
        for (AddedSource added : view.addedSources()) {
            if (known.stream().noneMatch(source -> source.name().equals(added.name()))) {
                SourceSetup setup = added.setup();
                known.add(SourceState.intended(added.name(), 0, setup.database(), setup.slot(), setup.publication()));
            }
        }
        return known;
    }

    /** {@code POST /v1/sources/{source}/accept-gap}: changes may be missing, go on. */
    CompletableFuture<Response> acceptGap(Exchange exchange) {
        exchange.request().onlyQuery();
        return accept(BackfillApi.source(exchange))
                .thenApply(gap -> Response.of(200, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    write(out, gap);
                    out.writeEndObject();
                })));
    }

    /** {@code POST /v1/sources/{source}/resync}: the same, and all rows of all its tables are read. */
    CompletableFuture<Response> resync(Exchange exchange) {
        exchange.request().onlyQuery();
        String source = BackfillApi.source(exchange);
        return accept(source)
                .thenCompose(gap -> backfills
                        .startAll(source, gap.tables(), Long.MAX_VALUE)
                        .thenApply(ids -> Response.of(200, Response.JSON, Json.bytes(out -> {
                            out.writeStartObject();
                            write(out, gap);
                            out.writeObjectField("backfills", ids);
                            out.writeEndObject();
                        }))));
    }

    private CompletableFuture<AcceptedGap> accept(String source) {
        try (MachineView view = state.openView()) {
            if (known(view).stream().noneMatch(known -> known.name().equals(source))) {
                throw unknown(source);
            }
            if (view.takeover().paused()) {
                throw new HttpFailure(ErrorCode.SOURCE_CONFLICT, ClusterPaused.MESSAGE);
            }
            if (view.pausedSources().contains(source)) {
                throw new HttpFailure(
                        ErrorCode.SOURCE_CONFLICT,
                        "the source '" + source + "' is paused: resume it, then accept the gap");
            }
        }
        return control.acceptGap(source)
                .orElseThrow(() -> new HttpFailure(
                        ErrorCode.NO_LEADER, "no leader reads the source '" + source + "' at the moment"))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusal(failure)));
    }

    private static Throwable refusal(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof NotAccepted refused
                ? new HttpFailure(ErrorCode.SOURCE_CONFLICT, String.valueOf(refused.getMessage()))
                : cause;
    }

    private static HttpFailure unknown(String name) {
        return new HttpFailure(ErrorCode.UNKNOWN_STREAM, "expected a known source, but there is no '" + name + "'");
    }

    private static void write(JsonGenerator out, AcceptedGap gap) throws IOException {
        out.writeNumberField("epoch", gap.epoch());
        out.writeStringField("from_lsn", gap.from().toString());
        out.writeBooleanField("slot_created", gap.slotCreated());
        out.writeObjectField("tables", gap.tables());
    }

    private void write(JsonGenerator out, Source source, List<String> warnings) throws IOException {
        SourceState known = source.known();
        out.writeStartObject();
        out.writeStringField("name", known.name());
        out.writeStringField("stream", known.name());
        out.writeStringField("database", known.database());
        out.writeStringField("slot", known.slot());
        out.writeStringField("publication", known.publication());
        out.writeStringField("phase", known.phase().name().toLowerCase(Locale.ROOT));
        out.writeStringField(
                "state", source.live().map(ClusterReport.Source::state).orElse("idle"));
        out.writeStringField(
                "code", source.live().map(ClusterReport.Source::code).orElse("not_configured"));
        out.writeStringField(
                "detail",
                source.live()
                        .map(ClusterReport.Source::detail)
                        .filter(detail -> !detail.isEmpty())
                        .orElse(null));
        out.writeStringField("stop_reason", known.stopReason().isEmpty() ? null : known.stopReason());
        out.writeNumberField("epoch", known.epoch());
        out.writeNumberField("timeline", known.timeline());
        out.writeStringField("last_commit_lsn", known.last().commitLsn().toString());
        out.writeStringField(
                "confirmed_lsn",
                source.live()
                        .map(ClusterReport.Source::confirmedLsn)
                        .orElse(known.bound().toString()));
        out.writeStringField(
                "durable_lsn",
                source.live()
                        .map(ClusterReport.Source::durableLsn)
                        .orElse(known.bound().toString()));
        out.writeNumberField(
                "lag_bytes", source.live().map(ClusterReport.Source::lagBytes).orElse(0L));
        figures.write(out, known.name());
        if (!warnings.isEmpty()) {
            out.writeObjectField("warnings", warnings);
        }
        out.writeEndObject();
    }
}
