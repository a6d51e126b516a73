package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.engine.planning.ReaderFilter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads from the same position of a stream, done once: a thousand browsers that follow it are all at its end. Thread-safe.
 */
final class SharedReads {
    private static final int MAX_KEPT = 16;
    private static final int MAX_KEPT_BYTES = 1 << 20;

    /** Longer than readers of one stream are apart. Later the stream may have been trimmed, or deleted and made again. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanoTime;

    /**
     * @param filters that what is read depends on
     * @param transforms likewise, so that no reader gets the columns of another
     * @param framing format of the events
     */
    record Position(
            String stream,
            long offset,
            List<ReaderFilter> filters,
            ReaderTransforms transforms,
            EventFraming framing) {}

    /**
     * Events of a stream as they are sent.
     *
     * @param bytes empty without events, and without their position, which differs between readers
     * @param next offset of the first event behind them
     * @param atEnd whether there were no more
     * @param oldestMicros the earliest commit time among the events
     */
    record Piece(byte[] bytes, boolean hasEvents, long next, boolean atEnd, long oldestMicros) {}

    /** @param growths of the stream that the read is sure to have seen */
    private record Read(long growths, long beginNanos, CompletableFuture<Piece> piece) {

        /** Whether a reader who knows of {@code known} growths can take the piece: one without progress may be out of date. */
        boolean serves(long offset, long known) {
            return growths >= known
                    || !piece.isDone()
                    || piece.isCompletedExceptionally()
                    || piece.join().next() != offset;
        }
    }

    private final Map<Position, Read> reads = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Position, Read> eldest) {
            return size() > MAX_KEPT;
        }
    };

    SharedReads(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * @param growths {@link StreamGrowth#count} after the reader has begun to wait for the next one
     * @param reader reads from the position
     */
    CompletableFuture<Piece> read(Position position, long growths, Supplier<CompletableFuture<Piece>> reader) {
        long now = nanoTime.getAsLong();
        Read read;
        boolean begun = false;
        synchronized (reads) {
            read = reads.get(position);
            if (read == null || now - read.beginNanos() > KEPT_NANOS || !read.serves(position.offset(), growths)) {
                read = new Read(growths, now, reader.get());
                reads.put(position, read);
                begun = true;
            }
        }
        Read found = read;
        CompletableFuture<Piece> piece = begun
                ? found.piece().whenComplete((got, failure) -> {
                    if (got == null || got.bytes().length > MAX_KEPT_BYTES) {
                        forget(position, found);
                    }
                })
                : found.piece();
        return piece.thenCompose(got -> found.serves(position.offset(), growths)
                ? CompletableFuture.completedFuture(got)
                : read(position, growths, reader));
    }

    private void forget(Position position, Read read) {
        synchronized (reads) {
            reads.remove(position, read);
        }
    }
}
