package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.status.ClusterReport;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.ClusterHistory;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** {@code GET /v1/cluster}. */
public final class ClusterApi implements RouteHandler {

    private final ClusterReport report;

    public ClusterApi(ClusterReport report) {
        this.report = report;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        return report.report()
                .thenApply(cluster -> Response.of(200, Response.JSON, Json.bytes(out -> write(out, cluster))));
    }

    private static void write(JsonGenerator out, ClusterReport.Cluster cluster) throws IOException {
        out.writeStartObject();
        out.writeStringField("cluster_id", cluster.clusterId());
        out.writeStringField("node", cluster.self());
        out.writeFieldName("leader");
        if (cluster.leader().isPresent()) {
            out.writeString(cluster.leader().get());
        } else {
            out.writeNull();
        }
        out.writeNumberField("term", cluster.term());
        out.writeNumberField("feature_level", cluster.featureLevel());
        out.writeNumberField("may_fail", cluster.mayFail());
        if (cluster.history().isPresent()) {
            write(out, cluster.history().get());
        }
        out.writeArrayFieldStart("nodes");
        for (ClusterReport.Node node : cluster.nodes()) {
            NodeJson.write(out, node);
        }
        out.writeEndArray();
        out.writeArrayFieldStart("sources");
        for (ClusterReport.Source source : cluster.sources()) {
            write(out, source);
        }
        out.writeEndArray();
        out.writeArrayFieldStart("skipped_entries");
        for (ClusterReport.SkippedEntry entry : cluster.skippedEntries()) {
            out.writeStartObject();
            out.writeNumberField("term", entry.term());
            out.writeNumberField("index", entry.index());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, ClusterHistory history) throws IOException {
        out.writeObjectFieldStart("history");
        out.writeStringField("id", history.id().toString());
        out.writeStringField("origin", history.kind().name().toLowerCase(Locale.ROOT));
        if (history.begunMillis() != 0) {
            out.writeStringField(
                    "begun_at", Instant.ofEpochMilli(history.begunMillis()).toString());
        }
        out.writeArrayFieldStart("ancestors");
        for (ClusterHistory.Ancestor ancestor : history.ancestors()) {
            out.writeStartObject();
            out.writeStringField("id", ancestor.id().map(UUID::toString).orElse(null));
            out.writeStringField("cluster_id", ancestor.cluster());
            out.writeNumberField("log_index", ancestor.index());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, ClusterReport.Source source) throws IOException {
        out.writeStartObject();
        out.writeStringField("name", source.name());
        out.writeStringField("state", source.state());
        out.writeStringField("code", source.code());
        out.writeStringField("confirmed_lsn", source.confirmedLsn());
        out.writeStringField("durable_lsn", source.durableLsn());
        out.writeNumberField("lag_bytes", source.lagBytes());
        if (!source.detail().isEmpty()) {
            out.writeStringField("detail", source.detail());
        }
        if (!source.uncovered().isEmpty()) {
            out.writeObjectField("uncovered", source.uncovered());
        }
        out.writeEndObject();
    }
}
