package dev.penstock.sinks.types.aws;

import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.queues.Publisher;
import dev.penstock.sinks.types.queues.QueueMessage;
import dev.penstock.sinks.types.queues.QueueSink;
import dev.penstock.sinks.types.queues.SinkFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;

/** Sends a round as several requests at a time, and reads the result of each entry, because a response with the status 200 can list failures. */
final class AwsPublisher implements Publisher {

    private static final int REQUEST_ENTRIES = 10;

    /** Every queue and topic takes a request of this size. A larger message is sent alone. */
    private static final int REQUEST_BYTES = 256 << 10;

    private static final int REQUESTS_IN_FLIGHT = 16;

    private final AwsAccess access;
    private final AwsService service;
    private final AwsErrors errors;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            REQUESTS_IN_FLIGHT,
            REQUESTS_IN_FLIGHT,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DaemonThreads("penstock-aws-request"));
    private int maxBytes;
    private long nextInspectionNanos = System.nanoTime();

    private AwsPublisher(AwsAccess access, AwsService service) {
        this.access = access;
        this.service = service;
        this.errors = new AwsErrors(access, service.permissions());
        threads.allowCoreThreadTimeOut(true);
    }

    static Publisher connect(AwsAccess access, Supplier<AwsService> service) {
        return new AwsPublisher(access, service.get());
    }

    /** A request without entries stores nothing, and can show that the permission to send is missing. */
    @Override
    public void check(List<String> routes) {
        inspect();
        try {
            service.send(List.of());
        } catch (SdkException e) {
            if (AwsErrors.isDenied(e)) {
                throw new SinkFailure(errors.of(e), e);
            }
        }
    }

    private void inspect() {
        try {
            AwsService.Description description = service.describe();
            description.loss().ifPresent(access.options()::refuseLoss);
            maxBytes = description.maxBytes();
        } catch (SdkException e) {
            if (!AwsErrors.isDenied(e) || !access.options().allowsLoss()) {
                Outcome outcome = errors.of(e);
                throw new SinkFailure(
                        outcome.counts()
                                ? Outcome.misconfigured(access.target()
                                        + " refuses the name of the queue or topic; check it and the region")
                                : outcome,
                        e);
            }
            maxBytes = service.usualMaxBytes();
        }
        nextInspectionNanos = System.nanoTime() + INSPECTION_NANOS;
    }

    @Override
    public void admit(QueueMessage message) {
        if (System.nanoTime() - nextInspectionNanos >= 0) {
            inspect();
        }
        long bytes = AwsEntry.bytesOf(message);
        if (bytes > maxBytes) {
            throw new SinkFailure(QueueMessage.tooLarge(bytes, maxBytes, "MaximumMessageSize of the queue or topic"));
        }
    }

    /** No further request begins after a failure, or when the time is over. */
    @Override
    public List<Outcome> publish(List<QueueMessage> messages) throws InterruptedException {
        long deadlineNanos = access.options().deadlineNanos();
        AtomicBoolean stopped = new AtomicBoolean();
        List<Callable<List<Outcome>>> requests = new ArrayList<>();
        for (List<QueueMessage> request : requests(messages)) {
            requests.add(() -> {
                List<Outcome> outcomes =
                        stopped.get() ? Collections.nCopies(request.size(), QueueSink.NOT_SENT) : send(request);
                if (!outcomes.stream().allMatch(Outcome::isAccepted) || System.nanoTime() - deadlineNanos > 0) {
                    stopped.set(true);
                }
                return outcomes;
            });
        }
        List<Outcome> all = new ArrayList<>();
        for (Future<List<Outcome>> response : threads.invokeAll(requests)) {
            try {
                all.addAll(response.get());
            } catch (ExecutionException e) {
                throw new IllegalStateException(
                        "a request to " + access.target() + " has failed with " + e.getMessage(), e);
            }
        }
        return all;
    }

    private static List<List<QueueMessage>> requests(List<QueueMessage> messages) {
        List<List<QueueMessage>> requests = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < messages.size(); i++) {
            long size = AwsEntry.bytesOf(messages.get(i));
            if (i - first == REQUEST_ENTRIES || (i > first && bytes + size > REQUEST_BYTES)) {
                requests.add(messages.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += size;
        }
        requests.add(messages.subList(first, messages.size()));
        return requests;
    }

    private List<Outcome> send(List<QueueMessage> request) {
        List<AwsEntry> entries = request.stream()
                .map(message -> AwsEntry.of(message, access.isFifo()))
                .toList();
        try {
            AwsService.Results results = service.send(entries);
            return entries.stream()
                    .map(entry -> results.confirmed().contains(entry.id())
                            ? Outcome.ACCEPTED
                            : errors.of(results.errors().getOrDefault(entry.id(), "no result for the message")))
                    .toList();
        } catch (SinkFailure withoutCredentials) {
            return Collections.nCopies(request.size(), withoutCredentials.outcome());
        } catch (SdkException e) {
            Outcome outcome = errors.of(e);
            // If one message has spoiled the whole request, sending each alone tells which.
            return outcome.counts() && request.size() > 1
                    ? request.stream()
                            .flatMap(message -> send(List.of(message)).stream())
                            .toList()
                    : Collections.nCopies(request.size(), outcome);
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        service.close();
    }

    @Override
    public boolean keepsOrder() {
        return access.isFifo();
    }

    @Override
    public boolean ordersByGroup() {
        return access.isFifo();
    }
}
