package dev.penstock.storage.archive;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;

/** Takes a step for the next things of a walk on virtual threads. It begins with one, because many walks end early. One thread. */
final class WalkAhead<T, R> implements Walk<R> {

    static final int MOST_STEPS = 16;

    /** A download holds up to 5 MiB in memory, and large files are limited by the bandwidth and not by the latency. */
    private static final long MOST_BYTES = 8 << 20;

    private record Running<R>(FutureTask<R> result, Thread thread, long bytes) {}

    private final Walk<T> source;
    private final Step<T, R> step;
    private final ToLongFunction<T> bytes;
    private final Deque<Running<R>> running = new ArrayDeque<>();
    private Optional<IOException> failureOfSource = Optional.empty();
    private boolean hasEnded;
    private int steps = 1;

    WalkAhead(Walk<T> source, Step<T, R> step, ToLongFunction<T> bytes) {
        this.source = source;
        this.step = step;
        this.bytes = bytes;
    }

    @Override
    public Optional<R> next() throws IOException {
        while (!hasEnded
                && running.size() < steps
                && running.stream().mapToLong(Running::bytes).sum() < MOST_BYTES) {
            startNext();
        }
        steps = Math.min(MOST_STEPS, 2 * steps);
        if (running.isEmpty()) {
            if (failureOfSource.isPresent()) {
                throw failureOfSource.get();
            }
            return Optional.empty();
        }
        R result = await(running.getFirst().result);
        running.removeFirst();
        return Optional.of(result);
    }

    private void startNext() {
        try {
            source.next().ifPresentOrElse(this::start, () -> hasEnded = true);
        } catch (IOException e) {
            failureOfSource = Optional.of(e);
            hasEnded = true;
        }
    }

    private void start(T thing) {
        FutureTask<R> result = new FutureTask<>(() -> step.apply(thing));
        Thread thread = Thread.ofVirtual().name("penstock-archive-reader").start(result);
        running.add(new Running<>(result, thread, bytes.applyAsLong(thing)));
    }

    private static <R> R await(Future<R> result) throws IOException {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the reading of the archive was interrupted");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /** Waits for its threads, so that the downloads of repeated attempts cannot pile up. */
    @Override
    public void close() throws IOException {
        running.forEach(one -> one.thread.interrupt());
        try {
            for (Running<R> one : running) {
                one.thread.join();
                if (one.result.state() == Future.State.SUCCESS && one.result.resultNow() instanceof Closeable unused) {
                    unused.close();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.clear();
    }
}
