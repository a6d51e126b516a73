package dev.penstock.broker.features.health.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.ForeignText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code GET /health/live}, {@code /health/ready} and {@code /health/sources}: 200, or 503 with what is wrong. */
public final class HealthApi {

    private final NodeHealth health;

    public HealthApi(NodeHealth health) {
        this.health = health;
    }

    /** Always 200. */
    public RouteHandler live() {
        return exchange -> CompletableFuture.completedFuture(Response.text(200, Response.JSON, "{\"status\":\"ok\"}"));
    }

    public RouteHandler ready() {
        return exchange -> health.ready().thenApply(found -> render("checks", found));
    }

    /**
     * Without a key the response has each source's code only: details name tables and the database's user, in Postgres'
     * own words. A source has the name of its stream.
     */
    public RouteHandler sources() {
        return exchange -> health.sources().thenApply(found -> {
            Identity identity = exchange.identity();
            return render(
                    "sources",
                    new NodeHealth.Health(found.checks().stream()
                            .map(check -> shownTo(identity, check))
                            .toList()));
        });
    }

    private static NodeHealth.Check shownTo(Identity identity, NodeHealth.Check check) {
        if (identity.may(Scope.ADMIN)) {
            return check;
        }
        return identity.may(Scope.MONITOR) || identity.sees(Scope.READ, check.name())
                ? new NodeHealth.Check(
                        check.name(),
                        check.ok(),
                        check.code(),
                        ForeignText.beforeQuote(check.detail()),
                        check.coverage())
                : new NodeHealth.Check(check.name(), check.ok(), check.code(), "");
    }

    private static void write(JsonGenerator out, NodeHealth.Coverage coverage) throws IOException {
        out.writeObjectFieldStart("coverage");
        out.writeNumberField("tables", coverage.tables());
        out.writeObjectField("uncovered", coverage.uncovered());
        if (!coverage.missing().isEmpty()) {
            out.writeObjectFieldStart("missing");
            for (Map.Entry<String, List<String>> group : coverage.missing().entrySet()) {
                GroupResponses.writeTexts(out, group.getKey(), group.getValue());
            }
            out.writeEndObject();
        }
        out.writeEndObject();
    }

    private static Response render(String member, NodeHealth.Health health) {
        Response response = Response.of(health.ok() ? 200 : 503, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("status", health.ok() ? "ok" : "failing");
            out.writeArrayFieldStart(member);
            for (NodeHealth.Check check : health.checks()) {
                out.writeStartObject();
                out.writeStringField("name", check.name());
                out.writeBooleanField("ok", check.ok());
                out.writeStringField("code", check.code());
                out.writeStringField("detail", check.detail());
                if (check.coverage().isPresent()) {
                    write(out, check.coverage().get());
                }
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeEndObject();
        }));
        return health.ok() ? response : response.with("Retry-After", "1");
    }
}
