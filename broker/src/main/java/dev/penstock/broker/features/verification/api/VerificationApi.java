package dev.penstock.broker.features.verification.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.features.destinations.api.SinkRoutes;
import dev.penstock.broker.features.verification.Verifier;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.StoredSink;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes of a sink's verification. Thread-safe. */
public record VerificationApi(Verifier verifier, ReaderPool readers) {

    private static final Api API = SinkRoutes.API;

    record VerifyRequest(
            @Doc("Also corrects the rows that differ, and deletes surplus ones.") @Default("false")
            boolean repair,

            @Doc("The most rows to read in a second, or 0 for no limit. The default is the sink's `verify_rate`.")
            @Range(min = 0, max = CopySettings.MAX_RATE)
            Optional<Integer> rate) {}

    public List<Route> routes() {
        return List.of(
                API.post("/v1/sinks/{sink}/verify", Access.admin())
                        .named(
                                "verifySink",
                                "Begin to compare a copy with its source. A running verification is joined if it does the same, and else replaced.")
                        .body(VerifyRequest.class)
                        .returns(200, SinkVerification.class, "The verification has begun.")
                        .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.GROUP_CHANGED, ErrorCode.MASTER_KEY)
                        .handle(call -> after(
                                call,
                                verifier.verifications()
                                        .start(
                                                sink(call),
                                                call.body().repair(),
                                                call.body().rate())))
                        .onLeader(Repeat.SAFE),
                API.get("/v1/sinks/{sink}/verification", Access.admin().orView())
                        .named(
                                "showSinkVerification",
                                "Get the progress of a verification, and the result of the last one.")
                        .returns(200, SinkVerification.class, "The verifications.")
                        .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.MASTER_KEY)
                        .handle(this::show)
                        .onLeader(Repeat.SAFE),
                API.post("/v1/sinks/{sink}/verification/cancel", Access.admin())
                        .named("cancelSinkVerification", "End the running verification. What it has repaired stays.")
                        .body(None.class)
                        .returns(200, SinkVerification.class, "No verification is running.")
                        .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.GROUP_CHANGED, ErrorCode.MASTER_KEY)
                        .handle(call -> after(call, verifier.verifications().cancel(sink(call))))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<SinkVerification>> after(Call<?, ?> call, CompletableFuture<Long> stored) {
        return stored.thenCompose(index -> {
            verifier.wake();
            return show(call).thenApply(reply -> reply.withLogIndex(index));
        });
    }

    private CompletableFuture<Reply<SinkVerification>> show(Call<?, ?> call) {
        return readers.read(() -> Reply.ok(SinkVerification.of(sink(call), verifier)));
    }

    private StoredSink sink(Call<?, ?> call) {
        return verifier.verifications()
                .ports()
                .sinks()
                .named(GroupNames.checkedGroup(call.exchange().parameter("sink")));
    }
}
