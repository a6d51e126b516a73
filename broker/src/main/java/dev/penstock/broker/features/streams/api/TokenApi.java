package dev.penstock.broker.features.streams.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.broker.features.streams.api.StreamApi.API;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.ImpliedActions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.auth.StreamTokens;
import dev.penstock.broker.http.auth.TokenStart;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.TransformCodec;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames.StreamPath;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableVersion;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The route that creates the tokens with which browsers read a stream. Thread-safe. */
record TokenApi(StreamTokens tokens, AppliedState state, LeaderWarnings warnings, ReaderPool readers) {

    private static final long MAX_LIFE_MILLIS = 24 * 3_600_000;

    /** The token has to fit into a request line of 8 KiB, beside the path and a filter of the page. */
    private static final int MAX_CHARACTERS = 6_000;

    record CreateStreamTokenRequest(
            @Doc("The lifetime of the token, at most a day.") @Default("10m") @Range(max = MAX_LIFE_MILLIS)
            Duration expiresIn,

            @Doc("The events that the token can read. It must have `tables`, unless its only action is `message`.")
            @As(FilterMembers.class)
            Optional<EventFilter> filter,

            @Doc("What the token shows of each event.") @As(TransformCodec.class)
            Optional<Transform> transform,

            @Doc(
                    "The first event that the token shows: `earliest`, an offset or a time. By default it begins at its creation, or where the page's earlier token began.")
            @As(StartPositions.class)
            Optional<StartPosition> start,

            @Doc("Leaves out the old values of a row that enters the filter, except those that the filter compares.")
            @Default("true")
            boolean hideUnmatched,

            @Doc("The limitations to accept, for which the token is otherwise refused.") @JsonInclude(NON_EMPTY)
            List<Risk> accept) {}

    record IssuedToken(
            String token,
            Instant expiresAt,
            @JsonInclude(NON_EMPTY) List<String> warnings) {}

    Route route() {
        return API.post("/v1/streams/{stream}/tokens", Access.stream())
                .named(
                        "createStreamToken",
                        "Create a token with which a browser can read the stream. Only `describeStream` accepts it.")
                .parameters(StreamPath.class)
                .body(CreateStreamTokenRequest.class)
                .returns(201, IssuedToken.class, "The token. It is not stored.")
                .fails(UNKNOWN_STREAM, ErrorCode.RISK_NOT_ACCEPTED, ErrorCode.SOURCE_UNAVAILABLE)
                .handle(call -> create(call.exchange(), call.parameters().stream(), call.body()));
    }

    private CompletableFuture<Reply<IssuedToken>> create(
            Exchange exchange, String stream, CreateStreamTokenRequest request) {
        Transform transform = request.transform().orElse(Transform.NONE);
        EventFilter filter = ImpliedActions.of(checked(request.filter().orElse(EventFilter.ALL)), transform);
        Instant asked = tokens.now();
        Instant expires = asked.plus(request.expiresIn()).truncatedTo(ChronoUnit.MILLIS);
        ApiKey maker =
                exchange.key().orElseThrow(() -> new IllegalStateException("expected a key that this node looked at"));
        // Readers share their reads only if their tokens are alike, so a token has no version that it does not need.
        boolean namesColumns =
                !filter.where().isEmpty() || !transform.columns().rules().isEmpty();
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return view.tables(Streams.named(stream, state, view).id())
                                .lastNumber();
                    }
                })
                .thenCompose(ownVersion -> warnings.ofToken(stream, filter, transform, request.accept())
                        .thenApply(found -> {
                            int version = namesColumns ? Math.max(ownVersion, found.tableVersion()) : TableVersion.NONE;
                            String text = issue(
                                    maker,
                                    new StreamToken(
                                            stream,
                                            filter,
                                            transform,
                                            expires,
                                            version,
                                            true,
                                            request.accept().contains(Risk.MISSING_OLD_VALUES),
                                            request.hideUnmatched()
                                                    && !filter.where().isEmpty(),
                                            start(request, found.now().orElse(asked))));
                            return Reply.of(201, new IssuedToken(text, expires, found.warnings()))
                                    .with("Cache-Control", "no-store");
                        }));
    }

    private static TokenStart start(CreateStreamTokenRequest request, Instant now) {
        return switch (request.start().orElseGet(StartPosition.Latest::new)) {
            case StartPosition.Earliest _ -> TokenStart.EARLIEST;
            case StartPosition.Latest _ ->
                new TokenStart(
                        0,
                        ChronoUnit.MICROS.between(Instant.EPOCH, now),
                        request.start().isEmpty());
            case StartPosition.AtOffset at -> new TokenStart(at.offset(), 0, false);
            case StartPosition.AtTime at -> new TokenStart(0, at.micros(), false);
            case StartPosition.AtLsn _ ->
                throw HttpFailure.invalid("expected earliest, latest, an offset or a time as the 'start' of a token");
        };
    }

    private String issue(ApiKey maker, StreamToken token) {
        String text = tokens.issue(maker, token);
        if (text.length() > MAX_CHARACTERS) {
            throw HttpFailure.invalid("expected a shorter 'filter'"
                    + (token.transform().isNone() ? "" : " or 'transform'")
                    + ": the token would have " + text.length() + " characters, and an address takes " + MAX_CHARACTERS
                    + " of them");
        }
        return text;
    }

    private static EventFilter checked(EventFilter filter) {
        try {
            GroupFilter.compile(filter);
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
        if (filter.tables().isEmpty() && !filter.actions().equals(List.of(Action.MESSAGE.word()))) {
            throw HttpFailure.invalid("expected the tables that the token may read, in 'filter.tables' or with --table,"
                    + " because its holder can read all of their stored events; the pattern *.* grants every table");
        }
        return filter;
    }
}
