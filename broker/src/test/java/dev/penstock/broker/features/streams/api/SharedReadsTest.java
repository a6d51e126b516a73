package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.features.streams.api.SharedReads.Piece;
import dev.penstock.broker.features.streams.api.SharedReads.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedReadsTest {
    private static final Position AT_SEVEN =
            new Position("main", 7, List.of(), ReaderTransforms.NONE, EventFraming.SSE);
    private static final Piece NOTHING = new Piece(new byte[0], false, 7, true, Long.MAX_VALUE);
    private static final Piece SOMETHING = new Piece(new byte[] {1}, true, 8, true, 1);

    private final AtomicLong nanos = new AtomicLong();
    private final SharedReads shared = new SharedReads(nanos::get);
    private final List<CompletableFuture<Piece>> reads = new ArrayList<>();

    private CompletableFuture<Piece> read(long growths) {
        return shared.read(AT_SEVEN, growths, () -> {
            reads.add(new CompletableFuture<>());
            return reads.get(reads.size() - 1);
        });
    }

    @Test
    void shouldReadOnceForAllAtOnePosition() {
        CompletableFuture<Piece> one = read(1);
        CompletableFuture<Piece> other = read(1);
        reads.get(0).complete(SOMETHING);

        assertThat(one.join()).isSameAs(other.join()).isSameAs(SOMETHING);
        assertThat(read(5).join()).as("what follows an offset does not change").isSameAs(SOMETHING);
        assertThat(reads).hasSize(1);
    }

    /** A reader who knows that the stream has grown must not hear from an older read that there is nothing. */
    @Test
    void shouldReadAgainWhereTheStreamHasGrown() {
        CompletableFuture<Piece> before = read(1);
        CompletableFuture<Piece> joined = read(2);
        reads.get(0).complete(NOTHING);

        assertThat(before.join()).isSameAs(NOTHING);
        assertThat(joined).isNotDone();
        reads.get(1).complete(SOMETHING);
        assertThat(joined.join()).isSameAs(SOMETHING);
    }

    /** A stream can be deleted, and another one have its name and its offsets. */
    @Test
    void shouldNotKeepWhatWasRead() {
        CompletableFuture<Piece> first = read(1);
        reads.get(0).complete(SOMETHING);
        nanos.addAndGet(1_000_000_001);

        assertThat(first).isDone();
        assertThat(read(1)).isNotDone();
        assertThat(reads).hasSize(2);
    }

    @Test
    void shouldReadAgainAfterAFailure() {
        CompletableFuture<Piece> failed = read(1);
        reads.get(0).completeExceptionally(new IllegalStateException("busy"));
        CompletableFuture<Piece> next = read(1);
        reads.get(1).complete(SOMETHING);

        assertThat(failed).isCompletedExceptionally();
        assertThat(next.join()).isSameAs(SOMETHING);
    }
}
