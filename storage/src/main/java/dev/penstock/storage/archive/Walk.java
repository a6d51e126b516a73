package dev.penstock.storage.archive;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Gives any number of things one after the other, and holds only a few. It must not be used again after a failure. One thread. */
public interface Walk<T> extends Closeable {

    interface Step<A, B> {
        B apply(A from) throws IOException;
    }

    /** Empty at the end. */
    Optional<T> next() throws IOException;

    @Override
    default void close() throws IOException {}

    /**
     * Takes this step for the next things on several threads, and keeps their order. A failure is thrown only in its turn, so it does not disturb
     * a walk that ends before it. Closing the result closes the unused results that are {@link Closeable}, but not this walk.
     */
    default <R> Walk<R> ahead(Step<T, R> step) {
        return ahead(step, _ -> 0);
    }

    /** @param bytes how much the step downloads for a thing. Fewer large ones run at once. */
    default <R> Walk<R> ahead(Step<T, R> step, ToLongFunction<T> bytes) {
        return new WalkAhead<>(this, step, bytes);
    }

    /** @param pages gets the last thing of the page before, and returns an empty page at the end */
    static <T> Walk<T> ofPages(Step<Optional<T>, List<T>> pages) {
        Deque<T> page = new ArrayDeque<>();
        return new Walk<>() {
            private Optional<T> last = Optional.empty();
            private boolean hasEnded;

            @Override
            public Optional<T> next() throws IOException {
                if (page.isEmpty() && !hasEnded) {
                    page.addAll(pages.apply(last));
                    hasEnded = page.isEmpty();
                }
                last = Optional.ofNullable(page.poll());
                return last;
            }
        };
    }
}
