package dev.penstock.broker.features.members.api;

import dev.penstock.broker.features.members.ClusterUpgrade;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/cluster/finalize-upgrade}. */
public final class FinalizeUpgrade implements RouteHandler {

    private final ClusterUpgrade upgrade;

    public FinalizeUpgrade(ClusterUpgrade upgrade) {
        this.upgrade = upgrade;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        return upgrade.finish()
                .thenApply(level -> Response.of(200, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeNumberField("feature_level", level);
                    out.writeEndObject();
                })));
    }
}
