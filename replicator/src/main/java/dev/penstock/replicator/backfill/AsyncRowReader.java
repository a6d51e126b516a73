package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.log.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Calls the reader of rows on another thread, and wakes the replicator with each result. It connects when a call needs that. Thread-safe. */
final class AsyncRowReader {
    interface Call<T> {
        T of(RowReader rows) throws SourceFault, BackfillRefused;
    }

    private final SourceServer server;
    private final Executor reading;
    private final Runnable wake;
    private @Nullable RowReader reader;

    AsyncRowReader(SourceServer server, Executor reading, Runnable wake) {
        this.server = server;
        this.reading = reading;
        this.wake = wake;
    }

    <T> CompletableFuture<T> submit(Call<T> call) {
        CompletableFuture<T> done = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call.of(reader());
                    } catch (SourceFault | BackfillRefused e) {
                        throw new CompletionException(e);
                    }
                },
                reading);
        Outcomes.wake(done, wake);
        return done;
    }

    private synchronized RowReader reader() {
        RowReader open = reader;
        if (open == null) {
            open = server.rows();
            reader = open;
        }
        return open;
    }

    synchronized void disconnect() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
