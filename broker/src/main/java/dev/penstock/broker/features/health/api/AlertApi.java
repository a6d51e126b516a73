package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.alerts.Alert;
import dev.penstock.broker.base.alerts.Subject;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.broker.features.health.SafeSummary;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;

/** {@code GET /v1/alerts}. It answers from memory, so it works without a leader and on a node whose disk has stalled. */
public final class AlertApi implements RouteHandler {

    private final NodeHealth health;

    public AlertApi(NodeHealth health) {
        this.health = health;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        NodeHealth.NodeAlerts known = health.alerts();
        return CompletableFuture.completedFuture(Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("node", known.node());
            out.writeStringField("evaluated_by", known.list().evaluatedBy());
            out.writeArrayFieldStart("alerts");
            for (Alert alert : known.list().alerts()) {
                if (maySee(exchange.identity(), alert.subject())) {
                    write(out, alert, exchange.identity().may(Scope.ADMIN));
                }
            }
            out.writeEndArray();
            out.writeEndObject();
        })));
    }

    /** Who may read the metrics sees every subject, as there. A source has the name of its stream. */
    private static boolean maySee(Identity identity, Subject subject) {
        return identity.may(Scope.MONITOR)
                || identity.may(Scope.VIEW)
                || switch (subject.kind()) {
                    case GROUP -> identity.may(Scope.CONSUME, subject.name());
                    case SOURCE, STREAM -> identity.may(Scope.READ, subject.name());
                    case CLUSTER, NODE, WEBHOOK, SINK -> false;
                };
    }

    private static void write(JsonGenerator out, Alert alert, boolean wholeCause) throws IOException {
        out.writeStartObject();
        out.writeStringField("code", alert.code());
        out.writeStringField("severity", alert.severity().word());
        out.writeStringField("subject", alert.subject().name());
        out.writeStringField("subject_kind", alert.subject().kind().word());
        out.writeStringField(
                "since",
                Instant.ofEpochMilli(alert.sinceWallMillis())
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString());
        out.writeStringField("summary", wholeCause ? alert.summary() : SafeSummary.of(alert));
        out.writeStringField("fix", alert.fix());
        out.writeEndObject();
    }
}
