package dev.penstock.base.ports;

import dev.penstock.storage.model.Lsn;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** How far the log has followed the databases of the sources. Thread-safe; it is asked on the leader, and may read the store. */
public interface SourceCommits {

    /** @param standby true if the database is a standby, which knows only of the commits that it has received */
    record End(Lsn lsn, boolean standby) {}

    /** Returns false for a stream whose source was removed, so that nothing more arrives in it. */
    boolean hasSource(String stream);

    /**
     * Returns a position after all transactions that were committed before this call. The future fails with a {@link Refused} whose text
     * any key may see.
     *
     * @param withMigrations whether the position must also be after the events of migrations that no row has announced
     */
    CompletableFuture<End> end(String source, boolean withMigrations);

    /** Returns the time by the clock of the source's database, which gives the commit times. It fails like {@link #end}. */
    CompletableFuture<Instant> now(String source);

    /** Returns why the log lacks transactions before this position, or nothing if it has them all. Any key may see the text. */
    Optional<String> whyBehind(String source, Lsn end);
}
