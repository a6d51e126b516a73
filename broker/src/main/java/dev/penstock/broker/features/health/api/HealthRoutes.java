package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.status.ClusterReport;
import dev.penstock.broker.features.health.ClusterDescription;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.LeaderContact;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The routes that tell how the node, the cluster and its sources are. None of them needs a leader. Stateless. */
public final class HealthRoutes {

    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    record Liveness(@Safe @Words("ok") String status) {}

    record Readiness(@Words({"ok", "failing"}) String status, List<Check> checks) {}

    record SourcesHealth(
            @Safe @Words({"ok", "failing"}) String status,
            @Safe List<Check> sources) {}

    record Check(
            @Safe String name,
            @Safe boolean ok,

            @Safe @Doc("`ok`, or the problem, for programs.")
            String code,

            @Safe Failure detail,
            @Safe Optional<Coverage> coverage) {}

    record Coverage(
            @Safe @Doc("The number of tables in the source's publication.")
            int tables,

            @Safe @Doc("Existing tables that the publication has lost.")
            List<String> uncovered,

            @Safe
            @Doc("By group, the tables and columns that it needs and the publication lacks.")
            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            Map<String, List<String>> missing) {}

    private HealthRoutes() {}

    /** The probes bind nothing, because they accept any query. */
    public static List<Route> of(NodeHealth health, ClusterReport cluster, LeaderContact contact) {
        Access ownAlerts =
                Access.any("the list leaves out what the key does not cover", Scope.MONITOR, Scope.CONSUME, Scope.READ);
        Response live = Response.text(200, Response.JSON, "{\"status\":\"ok\"}");
        return List.of(
                // It answers from memory, so it works on a node whose disk has stalled.
                Api.NODE
                        .get("/v1/alerts", ownAlerts.orView())
                        .named("listAlerts", """
                                List the alerts, the most urgent ones first, also without a leader. The scopes `monitor` and `view` see \
                                all alerts, `consume` those of its groups, and `read` those of its streams and sources.""")
                        .returns(200, Alerts.class, "The alerts.")
                        .handle(call -> Reply.ok(Alerts.shownTo(call.exchange().identity(), health.alerts()))
                                .now()),
                Api.NODE
                        .get("/v1/cluster", Access.monitor())
                        .named("describeCluster", "Get the state of nodes and sources, also without a leader.")
                        .returns(200, Cluster.class, "The cluster, as this node knows it.")
                        .handle(call -> cluster.report().thenApply(report -> Reply.ok(Cluster.of(report)))),
                // With a key its header names the leader: clients ask it of nodes that they do not know yet.
                Api.NODE
                        .get("/health/live", Access.openInPart())
                        .named("live", "Check that the process responds.")
                        .returns(200, Liveness.class, "It responds.")
                        .handleUnbound(exchange -> CompletableFuture.completedFuture(live)),
                Api.NODE
                        .get("/health/ready", Access.open())
                        .named("ready", """
                                Check that the node can serve requests. With a query such as `grace=2s`, a node that has known no \
                                leader for less than that time counts as ready, because its requests wait for the end of an election.""")
                        .returns(200, Readiness.class, "The node is ready.")
                        .returns(503, Readiness.class, "The node is not ready. The failed checks say why.")
                        .handleUnbound(
                                exchange -> ready(exchange, health, contact).thenApply(HealthRoutes::readiness)),
                Api.NODE
                        .get("/health/sources", Access.openInPart())
                        .named("sources", """
                                Check that changes arrive from all sources. This is separate from the readiness of the node. `detail` is \
                                empty and `coverage` is missing unless the API key has `monitor`, `view`, or `read` for the stream.""")
                        .returns(200, SourcesHealth.class, "Changes arrive.")
                        .returns(503, SourcesHealth.class, "Changes do not arrive. The failed checks say why.")
                        .handleUnbound(
                                exchange -> health.sources().thenApply(found -> sources(exchange.identity(), found))));
    }

    /** @param scrape returns the metrics in Prometheus' text format; may block */
    public static Route metrics(Supplier<String> scrape, boolean isPublic, ReaderPool readers) {
        return Api.NODE
                .get("/metrics", isPublic ? Access.open() : Access.monitor())
                .named("metrics", "Get the metrics for Prometheus. With `metrics.public` no API key is needed.")
                .returns(200, "text/plain", String.class, "Metrics in the text format of Prometheus.")
                .handleUnbound(
                        exchange -> readers.read(scrape).thenApply(text -> Response.text(200, PROMETHEUS, text)));
    }

    private static CompletableFuture<NodeHealth.Health> ready(
            Exchange exchange, NodeHealth health, LeaderContact contact) {
        Optional<Duration> grace = exchange.request()
                .query("grace")
                .map(text -> Duration.ofMillis(Durations.parseMillis(text, "'grace'")));
        return health.ready()
                .thenApply(found -> grace.isEmpty() || contact.lacksLeaderFor(grace.get())
                        ? found
                        : new NodeHealth.Health(found.checks().stream()
                                .filter(check -> !check.code().equals(ClusterDescription.NOT_LED))
                                .toList()));
    }

    /** Writes a {@link Readiness} by hand, because a node would be ready later if it had to load Jackson's serializers first. */
    private static Response readiness(NodeHealth.Health health) {
        return response(health, Json.pieces(out -> {
            out.writeStartObject();
            out.writeStringField("status", status(health));
            out.writeArrayFieldStart("checks");
            for (NodeHealth.Check check : health.checks()) {
                out.writeStartObject();
                out.writeStringField("name", check.name());
                out.writeBooleanField("ok", check.ok());
                out.writeStringField("code", check.code());
                out.writeStringField("detail", check.detail().safe());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeEndObject();
        }));
    }

    private static Response sources(Identity identity, NodeHealth.Health health) {
        List<Check> checks =
                health.checks().stream().map(check -> shownTo(identity, check)).toList();
        return response(
                health, RecordWriter.pieces(new SourcesHealth(status(health), checks), identity.may(Scope.ADMIN)));
    }

    /** Strangers get only the code, because details name tables and the database's user. A source has the name of its stream. */
    private static Check shownTo(Identity identity, NodeHealth.Check check) {
        if (!identity.may(Scope.MONITOR) && !identity.sees(Scope.READ, check.name())) {
            return new Check(check.name(), check.ok(), check.code(), Failure.NONE, Optional.empty());
        }

        Optional<Coverage> coverage =
                check.coverage().map(of -> new Coverage(of.tables(), of.uncovered(), of.missing()));
        return new Check(check.name(), check.ok(), check.code(), check.detail(), coverage);
    }

    private static String status(NodeHealth.Health health) {
        return health.ok() ? "ok" : "failing";
    }

    private static Response response(NodeHealth.Health health, List<byte[]> body) {
        return health.ok()
                ? Response.of(200, Response.JSON, body)
                : Response.of(503, Response.JSON, body).with("Retry-After", "1");
    }
}
