package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.TransformCodec;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The unwrapped members of a request that say which events it means, and what it wants to see of them. */
public record StreamSelection(
        @Doc("By default, the stream of the default source.") @As(GroupNames.OfStream.class)
        Optional<String> stream,

        @As(FilterMembers.class) Optional<EventFilter> filter,
        @As(TransformCodec.class) Optional<Transform> transform) {

    public EventFilter events() {
        return filter.orElse(EventFilter.ALL);
    }

    public Transform shown() {
        return transform.orElse(Transform.NONE);
    }

    /**
     * Reads the publication again before a request with a filter, key columns or a transform is handled, so that its warnings are
     * current, and refuses a transform with a wrong name.
     *
     * @param always whether it is read for any other request too
     * @param isKnown takes the body and its transform, and tells whether that was accepted earlier
     */
    public static RouteHandler checkedBefore(
            RouteHandler handler,
            FilterCheck check,
            DefaultStream defaultStream,
            boolean always,
            BiPredicate<JsonNode, Transform> isKnown) {
        return exchange -> {
            JsonNode body = exchange.request().json();
            StreamSelection wanted = RecordReader.readPart(StreamSelection.class, body);
            if (!always
                    && !body.has("filter")
                    && !body.has("key_columns")
                    && wanted.shown().isNone()) {
                return handler.handle(exchange);
            }
            String name = wanted.stream().orElseGet(defaultStream::required);
            return check.refresh(name, body, exchange.waitForLook())
                    .thenComposeAsync(
                            refreshed -> {
                                if (!wanted.shown().isNone() && !isKnown.test(body, wanted.shown())) {
                                    TransformMembers.requireNames(check, wanted.shown(), wanted.events(), name);
                                }
                                return handler.handle(exchange);
                            },
                            exchange.executor());
        };
    }
}
