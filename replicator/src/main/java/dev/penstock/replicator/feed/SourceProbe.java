package dev.penstock.replicator.feed;

import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TablePattern;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the state of source, slot and walsender on a connection of its own, also while the stream is silent or nobody
 * reads it. One thread. Calls block.
 */
public interface SourceProbe extends AutoCloseable {

    /** The content of a marker that only makes Postgres flush its WAL. */
    String FLUSH_MARKER = "flush";

    Health health() throws SourceFault;

    /**
     * Published tables.
     *
     * @param known {@code schema.table} each: tables that were published before
     * @param patterns select further tables that should be published
     */
    Coverage coverage(Set<String> known, List<TablePattern> patterns) throws SourceFault;

    /**
     * Reads the published tables and these other ones.
     *
     * @param onlyIfAltered whether to return nothing if no table has been altered since the last call
     */
    Optional<CatalogView> tables(Set<Integer> oids, boolean onlyIfAltered) throws SourceFault;

    /** Commits a message with {@link RowReader#MARKER_PREFIX}. Returns false on a standby, or if the role may not. */
    boolean mark(String content) throws SourceFault;

    /** Returns a position after all transactions that are committed, and makes sure that the stream reaches it soon. */
    CommitsEnd commitsEnd() throws SourceFault;

    @Override
    void close();

    /**
     * @param standby true if the server is a standby, which knows only of the commits that it has received
     * @param time by the server's clock
     */
    record CommitsEnd(Lsn lsn, boolean standby, Instant time) {}

    /**
     * @param standby in recovery: the primary may have what is missing here
     * @param slot empty if there is none
     * @param retainedWalBytes WAL that the slot retains, -1 if unknown
     * @param safeWalBytes WAL that can still be written before the slot is lost; -1 without a limit, or if unknown
     */
    record Health(
            OptionalLong publicationOid,
            Lsn walEnd,
            boolean standby,
            Optional<SourceSession.SlotFacts> slot,
            long retainedWalBytes,
            long safeWalBytes,
            WalSender sender) {}

    /**
     * Walsender of the slot.
     *
     * @param pid 0 if nobody reads the slot
     * @param waitsFor type and name of its wait event, such as {@code IO/WALRead}; empty while it computes
     * @param missingStandbys slots in synchronized_standby_slots without a standby, if this slot waits for these
     * @param spilledBytes grows while it decodes a transaction that exceeds {@code logical_decoding_work_mem}
     */
    record WalSender(int pid, String waitsFor, List<String> missingStandbys, long spilledBytes) {

        public WalSender(int pid, String waitsFor, List<String> missingStandbys) {
            this(pid, waitsFor, missingStandbys, 0);
        }

        public WalSender {
            missingStandbys = List.copyOf(missingStandbys);
        }

        /**
         * True while it decodes, which it does silently. A walsender that waits for its client or for WAL would
         * respond.
         */
        public boolean works() {
            return pid != 0 && !waitsFor.startsWith("Client/") && !waitsFor.startsWith("Activity/");
        }
    }
}
