package dev.penstock.replicator.backfill;

import dev.penstock.storage.model.BackfillState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Chunk under way, and its progress. Until the rows are read, the first chunk stands for all of its read. Replicator thread only. */
final class ChunkWork {
    final BackfillState of;
    final TableRead read;
    private final String nonce = UUID.randomUUID().toString();

    @Nullable
    CompletableFuture<?> stored;

    /** Where the next chunk begins, once that is known and if one follows. */
    Optional<BackfillState> next = Optional.empty();

    /** Whether its rows are proposed as a batch. */
    boolean isAppended;

    ChunkWork(BackfillState of, TableRead read) {
        this.of = of;
        this.read = read;
    }

    /** Content of the message that marks the chunk's place in the stream. */
    String marker() {
        return of.id() + ":" + of.chunks() + ":" + nonce;
    }

    /** Returns its rows, once they are read. */
    ReadRows rows() {
        return read.result.join().chunks().get((int) (of.chunks() - read.of.chunks()));
    }

    /** Returns all chunks of the read, of which this is the first, and tells each where the next one begins. */
    List<ChunkWork> split() {
        List<ChunkWork> all = new ArrayList<>();
        BackfillState at = of;
        for (ReadRows rows : read.result.join().chunks()) {
            ChunkWork work = all.isEmpty() ? this : new ChunkWork(at, read);
            at = at.afterChunk(new Checkpoint(rows.cursor(), Optional.empty()).bytes());
            boolean continues = !rows.complete()
                    && !rows.events().isEmpty()
                    && read.plan.moves().isEmpty();
            work.next = continues ? Optional.of(at) : Optional.empty();
            all.add(work);
        }
        return all;
    }

    boolean beginsAt(BackfillState state) {
        return state.id() == of.id()
                && state.chunks() == of.chunks()
                && Checkpoint.of(state).rows().equals(Checkpoint.of(of).rows());
    }

    /** Returns nothing if all rows have to be read again. */
    Optional<TouchedKeys.Evaluated> evaluate(ReadRows rows) {
        return runOf(rows).map(run -> run.evaluate(rows)).orElseGet(() -> read.touched.evaluate(rows));
    }

    /** Returns the only group that gets the rows, or 0. */
    int groupId(ReadRows rows) {
        return runOf(rows).map(run -> run.groupId).orElse(of.groupId());
    }

    private Optional<KeylessRun> runOf(ReadRows rows) {
        return read.keyless.filter(run -> rows.of().keyColumns().isEmpty());
    }
}
