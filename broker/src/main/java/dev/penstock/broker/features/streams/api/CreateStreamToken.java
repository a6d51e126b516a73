package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.Streams;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.settings.PatternLevel;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/streams/{stream}/tokens}: 201, with a token that a browser may have. */
public final class CreateStreamToken implements RouteHandler {

    private static final long MAX_LIFE_MILLIS = Duration.ofDays(1).toMillis();
    private static final long DEFAULT_LIFE_MILLIS = Duration.ofMinutes(10).toMillis();

    /** The token has to fit into a request line of 8 KiB, beside the path and a filter of the page. */
    private static final int MAX_CHARACTERS = 6_000;

    private final StreamTokens tokens;
    private final AppliedState state;
    private final LeaderWarnings warnings;
    private final ReaderPool readers;

    public CreateStreamToken(StreamTokens tokens, AppliedState state, LeaderWarnings warnings, ReaderPool readers) {
        this.tokens = tokens;
        this.state = state;
        this.warnings = warnings;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String stream = GroupNames.ofStream(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        long life = members.durationMillis("expires_in", MAX_LIFE_MILLIS).orElse(DEFAULT_LIFE_MILLIS);
        EventFilter filter = checked(FilterMembers.of(members));
        Transform transform = TransformMembers.of(members);
        members.end();
        PatternLevel.require(state, filter);
        TransformMembers.requireLevel(state, transform);
        StreamToken token = new StreamToken(
                stream, filter, transform, tokens.now().plusMillis(life).truncatedTo(ChronoUnit.MILLIS));
        ApiKey maker =
                exchange.key().orElseThrow(() -> new IllegalStateException("expected a key that this node looked at"));
        String text = tokens.issue(maker, token);
        if (text.length() > MAX_CHARACTERS) {
            throw HttpFailure.invalid("expected a shorter 'filter'" + (transform.isNone() ? "" : " or 'transform'")
                    + ": the token would have " + text.length() + " characters, and an address takes " + MAX_CHARACTERS
                    + " of them");
        }
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return Streams.named(stream, state, view);
                    }
                })
                .thenCompose(exists -> warnings.of(stream, filter, transform))
                .thenApply(found -> created(text, token, found));
    }

    private static Response created(String text, StreamToken token, List<String> warnings) {
        return Response.of(201, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeStringField("token", text);
                    out.writeStringField("expires_at", token.expires().toString());
                    if (!warnings.isEmpty()) {
                        out.writeFieldName("warnings");
                        out.writeArray(warnings.toArray(String[]::new), 0, warnings.size());
                    }
                    out.writeEndObject();
                }))
                .with("Cache-Control", "no-store");
    }

    private static EventFilter checked(EventFilter filter) {
        try {
            EventSelector.of(EventFilter.ALL, filter);
            return filter;
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }
}
