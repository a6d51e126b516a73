package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Session with the source database: catalog queries, and at most one stream. One thread. Calls block briefly. */
public interface SourceSession extends AutoCloseable {

    /** Identifies the server. Not possible once the stream runs. */
    ServerFacts identify() throws SourceFault;

    Optional<SlotFacts> slot() throws SourceFault;

    /** Oid of the publication; empty if there is none of its name. */
    OptionalLong publicationOid() throws SourceFault;

    /** @param tables names and patterns; not empty */
    void createPublication(List<String> tables) throws SourceFault;

    /** Creates the slot, and returns its consistent point: the slot sends all later commits. */
    Lsn createSlot() throws SourceFault;

    /** Drops the slot if nobody reads it. */
    void dropSlot() throws SourceFault;

    /** Published tables, {@code schema.table} each. */
    List<String> publishedTables() throws SourceFault;

    /** Ends of the earlier timelines, oldest first. */
    List<TimelineSwitch> timelineHistory(int timeline) throws SourceFault;

    /** Current reader of the slot. */
    Optional<SlotHolder> slotHolder() throws SourceFault;

    SlotUse slotUse() throws SourceFault;

    /** Ends that reader, and waits a moment for it to leave the slot. */
    void terminate(SlotHolder holder) throws SourceFault;

    /** Streams from {@code from} or the slot's position, whichever is later. Once per session. */
    ChangeFeed stream(Lsn from) throws SourceFault;

    /**
     * Waits until the catalog shows the effects of the transaction: the stream has a commit a moment before other
     * sessions see it, and long before where it waits for a standby. Returns what the catalog shows, after the time limit
     * without this transaction.
     */
    Snapshot awaitSeen(int xid, long nanos) throws SourceFault;

    /** Returns whether a commit can wait until this source has stored it. */
    default boolean mayBeAwaited() throws SourceFault {
        return false;
    }

    /** Reads values of rows, as a query sees them now. */
    default ValueRequest.Result values(ValueRequest request) throws SourceFault, ValueRequest.Unreadable {
        throw new ValueRequest.Unreadable("this session reads no rows", false);
    }

    /** Makes the server flush its WAL soon, so that the stream can reach the present end of it. */
    default void requestFlush() throws SourceFault {}

    /** Current keys of a table, by the names of its columns in the relation; empty if the table is gone. */
    Optional<KeyFacts> keys(Relation relation) throws SourceFault;

    /** Cheap look at the names of tables and the attributes of types, as before each transaction. */
    Shapes shapes(Collection<Integer> tables, Collection<Integer> types) throws SourceFault;

    /** Current names of these tables, without those that are gone. */
    Map<Integer, NamedTable> names(Collection<Integer> oids) throws SourceFault;

    /** Facts about these types and their parts. */
    Map<Integer, TypeDefinition> types(Collection<Integer> oids) throws SourceFault;

    /** Reads these tables with the types of their columns, and the types of some announced columns. */
    CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) throws SourceFault;

    /** Describes one table as it is now, or as it was at some moment after this transaction. */
    default CatalogView describeAfter(int xid, Relation relation) throws SourceFault {
        return describe(Set.of(relation.oid()), relation.columns());
    }

    /** Makes all further descriptions newer than this call, because the caller has learnt of an alteration in another way. */
    default void forgetViews() {}

    /** Cuts the connections. Never blocks, never throws. */
    @Override
    void close();

    /**
     * @param version major version
     * @param walEnd end of the server's flushed WAL
     * @param standby in recovery: the primary may have what is missing here
     */
    record ServerFacts(String database, int version, String systemId, int timeline, Lsn walEnd, boolean standby) {}

    /**
     * @param plugin empty for a physical slot
     * @param database empty for a physical slot
     * @param confirmed 0/0 while the slot is being created
     * @param lostBecause reason of the slot's invalidation; empty while it is valid
     * @param activePid process that reads or creates the slot; 0 if there is none
     */
    record SlotFacts(
            String plugin, String database, boolean temporary, Lsn confirmed, String lostBecause, int activePid) {

        /** True for a finished slot that nobody uses: an unfinished one disappears with its creator. */
        public boolean isAtRest() {
            return activePid == 0 && !confirmed.equals(Lsn.ZERO);
        }
    }

    /** @param end first LSN of the next timeline */
    record TimelineSwitch(int timeline, Lsn end) {}

    record SlotHolder(int pid, String applicationName) {}

    /**
     * Signs that a slot is somebody's, although nobody reads it at the moment.
     *
     * @param wasRead true if a transaction was decoded from it. Postgres forgets this in a crash, and a standby never knows.
     * @param idleSeconds time since its last reader left; empty before Postgres 17, and while it has a reader
     * @param sessions application_name of each session in the database that has just run a statement
     */
    record SlotUse(boolean wasRead, OptionalLong idleSeconds, List<String> sessions) {}

    /**
     * @param seen transactions whose alterations are included
     * @param digest text that every alteration changes
     */
    record Shapes(Snapshot seen, String digest) {}

    /** @param xid transaction that altered the table or its schema last */
    record NamedTable(TableName name, int xid) {}

    /**
     * @param primaryKey columns in key order; empty if the table has none
     * @param deferrable true if the primary key is deferrable, and so no replica identity
     * @param partitioned true if the table's rows are in partitions
     */
    record KeyFacts(List<String> primaryKey, boolean deferrable, boolean partitioned) {
        public KeyFacts(List<String> primaryKey, boolean deferrable) {
            this(primaryKey, deferrable, false);
        }
    }

    /**
     * Published tables, and tables that should be.
     *
     * @param known false while Postgres has not answered: nothing may be published, or everything
     * @param tables {@code schema.table} each
     * @param uncovered existing tables that are not published, although they were before or a pattern of the source
     *     selects them, and {@code children}
     * @param columns published columns by table
     * @param oldValues columns with old values in updates, by table; no entry if all have them, or it is unknown
     * @param oids by table: another one if a table was dropped, and another one took its name
     * @param children unpublished tables that inherit from a published one which has published children, with their
     *     parents
     * @param publication has the guard's result for each table too
     */
    record Coverage(
            boolean known,
            List<String> tables,
            List<String> uncovered,
            Map<String, List<String>> columns,
            Map<String, List<String>> oldValues,
            Map<String, Long> oids,
            Map<String, String> children,
            PublicationFacts publication) {
        public Coverage {
            tables = List.copyOf(tables);
            uncovered = List.copyOf(uncovered);
            columns = Map.copyOf(columns);
            oldValues = Map.copyOf(oldValues);
            oids = Map.copyOf(oids);
            children = Map.copyOf(children);
        }

        public Coverage(List<String> tables, List<String> uncovered) {
            this(false, tables, uncovered, Map.of(), Map.of(), Map.of(), Map.of(), PublicationFacts.UNKNOWN);
        }

        public Coverage withUncovered(List<String> more) {
            List<String> all =
                    Stream.concat(uncovered.stream(), more.stream()).sorted().toList();
            return more.isEmpty()
                    ? this
                    : new Coverage(known, tables, all, columns, oldValues, oids, children, publication);
        }

        /** Returns a sentence for each table whose updates or deletes Postgres refuses because it is published. */
        public List<String> refusedWrites() {
            return publication.identities().rejected().stream()
                    .map(RejectedWrites::sentence)
                    .toList();
        }
    }
}
