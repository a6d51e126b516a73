package dev.penstock.client;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the requests of all parts of the client, and reads their responses. Thread-safe. */
final class Requests {

    private final Transport transport;

    Requests(Transport transport) {
        this.transport = transport;
    }

    <T> T call(String method, String path, byte @Nullable [] body, boolean repeatable, Class<T> type) {
        return call(method, path, body, Duration.ZERO, repeatable, type);
    }

    /** @param wait time that the server may take beyond the usual limit */
    <T> T call(String method, String path, byte @Nullable [] body, Duration wait, boolean repeatable, Class<T> type) {
        return await(derived(send(method, path, body, wait, repeatable), Answers.of(type)));
    }

    void delete(String path) {
        await(send("DELETE", path, null, Duration.ZERO, true));
    }

    <T> T get(String path, Class<T> type) {
        return call("GET", path, null, true, type);
    }

    <T> List<T> list(String path, String member, Class<T> type) {
        return await(derived(send("GET", path, null, Duration.ZERO, true), Answers.listOf(member, type)));
    }

    CompletableFuture<HttpResponse<byte[]>> send(
            String method, String path, byte @Nullable [] body, Duration wait, boolean repeatable) {
        return send(new Transport.Call(method, path, body, wait, repeatable));
    }

    CompletableFuture<HttpResponse<byte[]>> send(Transport.Call call) {
        return derived(transport.send(call), Answers::successful);
    }

    /** Like {@code thenApply}, but cancelling the result also cancels the request. */
    static <A, B> CompletableFuture<B> derived(CompletableFuture<A> sent, Function<A, B> reader) {
        CompletableFuture<B> result = sent.thenApply(reader);
        CompletableFuture<B> unused = result.whenComplete((value, failure) -> {
            if (result.isCancelled()) {
                sent.cancel(true);
            }
        });
        return result;
    }

    static String groupPath(String group, String action) {
        return "/v1/groups/" + encoded(group) + action;
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            future.cancel(true);
            throw interrupted(e);
        } catch (CancellationException e) {
            throw new PenstockException(0, "CANCELLED", "cancelled while waiting for the answer", "", e);
        } catch (ExecutionException e) {
            throw Optional.ofNullable(e.getCause())
                    .filter(PenstockException.class::isInstance)
                    .map(PenstockException.class::cast)
                    .orElseGet(() ->
                            new PenstockException(0, PenstockException.NO_ANSWER, String.valueOf(e.getCause()), "", e));
        }
    }

    static PenstockException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new PenstockException(0, "INTERRUPTED", "interrupted while waiting for the answer", "", e);
    }
}
