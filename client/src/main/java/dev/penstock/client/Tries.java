package dev.penstock.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/**
 * One request with all its tries. It goes to one node after the other, and pauses after each round, until its time limit. The tries
 * never overlap, so the fields need no lock.
 */
final class Tries {

    /** The pause after a round while an election can be the cause. */
    private static final long SHORT_PAUSE_MILLIS = 100;

    private static final long PAUSE_MILLIS = 200;

    /** Upper limit for a server's Retry-After, which is in whole seconds: a fail-over can be faster. */
    private static final long MAX_PAUSE_MILLIS = 1_000;

    /** What a proxy responds when it has lost its node. */
    private static final Set<Integer> OF_PROXIES = Set.of(502, 504);

    private final Transport transport;
    private final Nodes nodes;
    private final ClientOptions options;
    private final Transport.Call call;
    private final IntFunction<BodyHandler<byte[]>> readers;
    private final CompletableFuture<HttpResponse<byte[]>> result = new CompletableFuture<>();
    private final long begunNanos = System.nanoTime();
    private final BitSet round = new BitSet();
    private boolean roundHasResponse;
    private long firstFailureNanos;
    private int tried;

    /** @param readers makes the reader of the body for each try, from the number of its URL */
    Tries(
            Transport transport,
            Nodes nodes,
            ClientOptions options,
            Transport.Call call,
            IntFunction<BodyHandler<byte[]>> readers) {
        this.transport = transport;
        this.nodes = nodes;
        this.options = options;
        this.call = call;
        this.readers = readers;
    }

    CompletableFuture<HttpResponse<byte[]>> begin() {
        beginRound();
        return result;
    }

    private void beginRound() {
        round.clear();
        roundHasResponse = false;
        send(call.isForLeader() ? nodes.leader() : nodes.any());
    }

    private void send(int url) {
        if (result.isDone()) {
            return;
        }
        round.set(url);
        CompletableFuture<HttpResponse<byte[]>> exchange = transport.exchange(url, call, readers.apply(url));
        // Cancelling closes the connection, so that the server leases no messages to it.
        CompletableFuture<HttpResponse<byte[]>> unused = result.whenComplete((answer, failure) -> {
            if (result.isCancelled()) {
                exchange.cancel(true);
            }
        });
        CompletableFuture<HttpResponse<byte[]>> unusedToo = exchange.whenComplete((answer, failure) -> {
            firstFailureNanos = tried == 0 ? System.nanoTime() : firstFailureNanos;
            tried++;
            if (failure != null) {
                failed(url, unwrapped(failure));
            } else {
                answered(url, answer);
            }
        });
    }

    private void answered(int url, HttpResponse<byte[]> answer) {
        int status = answer.statusCode();
        roundHasResponse = true;
        if (call.repeatable() && (status == 503 || (call.isWatched() && OF_PROXIES.contains(status)))) {
            nodes.failed(url);
            nodes.silent().forEach(silent -> transport.watch(silent).probe());
            if (goesOn(url, isInTime(), retryAfterMillis(answer))) {
                return;
            }
        }
        if (call.isForLeader()) {
            transport.lookForLeader();
        }
        result.complete(answer);
    }

    private void failed(int url, Throwable failure) {
        if (result.isDone()) {
            return;
        }
        boolean neverSent = failure instanceof SSLHandshakeException
                || failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException;
        if (failure instanceof IOException) {
            nodes.failed(url);
            // A node that was only slow still gets the time that the options give it for a response.
            boolean isInTime = isInTime()
                    || (failure instanceof NodeWatch.SilentException
                            && !options.retryFor().isZero()
                            && isWithin(options.answerTimeout().toNanos()));
            if ((neverSent || call.repeatable()) && goesOn(url, isInTime, PAUSE_MILLIS)) {
                return;
            }
        }
        // Of the faults of a connection, only a refused certificate is known to last, and only if no other node is of
        // use.
        String code = !roundHasResponse && causes(failure).anyMatch(CertificateException.class::isInstance)
                ? PenstockException.TLS
                : neverSent ? PenstockException.UNREACHABLE : PenstockException.NO_ANSWER;
        String asked = "no answer from " + transport.urlsText() + " after " + tried
                + (tried == 1 ? " try (" : " tries (") + reason(failure) + ")";
        result.completeExceptionally(new PenstockException(0, code, asked, "", failure));
    }

    private boolean isInTime() {
        return isWithin(options.retryFor().toNanos());
    }

    private boolean isWithin(long nanos) {
        return System.nanoTime() - begunNanos < call.hold().toNanos() + nanos;
    }

    /** Tries the next node of this round at once, or begins another round if there is time. Returns false if it does neither. */
    private boolean goesOn(int failedUrl, boolean isInTime, long pauseMillis) {
        int next = nodes.after(failedUrl, round, !roundHasResponse);
        if (next >= 0) {
            send(next);
        } else if (isInTime) {
            boolean isRecent = System.nanoTime() - firstFailureNanos < Retries.ELECTION_NANOS;
            CompletableFuture.delayedExecutor(
                            isRecent ? SHORT_PAUSE_MILLIS : pauseMillis, TimeUnit.MILLISECONDS, Transport.OWN_THREADS)
                    .execute(this::beginRound);
        }
        return next >= 0 || isInTime;
    }

    /** Explains a failure: the JDK's message does not say whether the connection was refused or the name is unknown. */
    private static String reason(Throwable failure) {
        return causes(failure)
                .map(cause -> cause instanceof UnresolvedAddressException ? "unknown host" : cause.getMessage())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(
                        failure instanceof ConnectException
                                ? "connection refused"
                                : failure.getClass().getSimpleName());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    private static long retryAfterMillis(HttpResponse<byte[]> answer) {
        String seconds = answer.headers().firstValue("Retry-After").orElse("");
        return seconds.matches("[0-9]{1,4}")
                ? Math.clamp(Long.parseLong(seconds) * 1_000, PAUSE_MILLIS, MAX_PAUSE_MILLIS)
                : PAUSE_MILLIS;
    }

    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
