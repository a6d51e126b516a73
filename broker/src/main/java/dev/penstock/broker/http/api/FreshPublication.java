package dev.penstock.broker.http.api;

import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.sources.FilterCheck;

/** Reads the publication again before a request with a filter is handled, so that its warnings are current. */
record FreshPublication(FilterCheck check, String defaultStream) {

    /** @param handler of a body that may have {@code stream}, {@code filter} and {@code key_columns} */
    RouteHandler before(RouteHandler handler) {
        return exchange -> {
            JsonMembers members = JsonMembers.ofBody(exchange.request());
            if (!members.has("filter") && !members.has("key_columns")) {
                return handler.handle(exchange);
            }
            return check.refresh(members.text("stream").orElse(defaultStream))
                    .thenComposeAsync(refreshed -> handler.handle(exchange), exchange.executor());
        };
    }
}
