package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.Inspector;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Keeps the secrets of a sink out of its reasons and exceptions, which are logged, stored and shown. */
final class RedactingSink implements Inspector {

    /** Stands for another exception, whose causes and stack may not be logged. */
    private static final class Redacted extends RuntimeException implements Failure.Carrier {

        private static final long serialVersionUID = 1;

        private final Failure failure;

        Redacted(Failure failure) {
            super(failure.whole(), null, false, false);
            this.failure = failure;
        }

        @Override
        public Failure failure() {
            return failure;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The message begins with the class of the other exception.
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    private final Secrets secrets;
    private final Sink sink;

    RedactingSink(Supplier<Sink> sinks, Secrets secrets) {
        this.secrets = secrets;
        this.sink = call(secrets, sinks::get);
    }

    @Override
    public Outcome open(long term) {
        return redacted(call(secrets, () -> sink.open(term)));
    }

    @Override
    public CompletableFuture<Outcome> check() {
        return redacted(call(secrets, sink::check), this::redacted);
    }

    @Override
    public CompletableFuture<Outcome> check(List<SinkEvent> samples) {
        return redacted(call(secrets, () -> sink.check(samples)), this::redacted);
    }

    @Override
    public CompletableFuture<Outcome> inspect(List<SinkEvent> samples) {
        return redacted(call(secrets, () -> Inspector.inspect(sink, samples)), this::redacted);
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) {
        return redacted(
                call(secrets, () -> sink.send(batch)),
                outcomes -> outcomes.stream().map(this::redacted).toList());
    }

    @Override
    public List<String> warnings() {
        return sink.warnings().stream().map(secrets::hideIn).toList();
    }

    /** These have only names from the destination's catalog. */
    @Override
    public List<Hazard> hazards() {
        return Inspector.hazardsOf(sink);
    }

    @Override
    public void close() {
        Sink unused = call(secrets, () -> {
            sink.close();
            return sink;
        });
    }

    private Outcome redacted(Outcome outcome) {
        // The code of that failure is stored as its first words, in which a password such as "backup" must not be
        // hidden.
        return outcome.isAccepted() || outcome.failure().code() == Failure.Code.RESTORED
                ? outcome
                : new Outcome(
                        outcome.fault(),
                        outcome.failure().map(secrets::hideIn),
                        outcome.counts(),
                        outcome.retryAfterMillis(),
                        outcome.response());
    }

    private <T> CompletableFuture<T> redacted(CompletableFuture<T> future, UnaryOperator<T> redact) {
        return future.handle((result, failure) -> {
            if (failure != null) {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                throw new Redacted(Failure.thrown(cause).map(secrets::hideIn));
            }
            return redact.apply(result);
        });
    }

    private static <T> T call(Secrets secrets, Callable<T> call) {
        try {
            return call.call();
        } catch (Refused ours) {
            throw ours;
        } catch (Exception | LinkageError | AssertionError e) {
            throw new Redacted(Failure.thrown(e).map(secrets::hideIn));
        }
    }
}
