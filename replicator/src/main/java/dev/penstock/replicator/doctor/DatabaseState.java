package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Facts about a source's database, not evaluated.
 *
 * @param publication empty if there is none of its name
 * @param tables requested and published tables, and the partitions of both
 * @param unlogged the tables that the publication or the source would cover if they were logged
 * @param slot empty if there is none of its name
 * @param openTransactions transactions older than a few seconds, and prepared ones
 * @param otherSlots logical slots of other names
 * @param standbySlots physical slots
 * @param values columns whose values need care
 */
public record DatabaseState(
        Server server,
        Role role,
        Vendor vendor,
        Replication replication,
        Optional<Publication> publication,
        WantedTables wanted,
        List<Table> tables,
        List<Unlogged> unlogged,
        Optional<Slot> slot,
        List<OpenTransaction> openTransactions,
        List<OtherSlot> otherSlots,
        List<StandbySlot> standbySlots,
        Values values) {

    public DatabaseState {
        tables = List.copyOf(tables);
        unlogged = List.copyOf(unlogged);
        openTransactions = List.copyOf(openTransactions);
        otherSlots = List.copyOf(otherSlots);
        standbySlots = List.copyOf(standbySlots);
    }

    /**
     * Connection to the server.
     *
     * @param addresses addresses of the host name; empty if it could not be resolved
     * @param refusal reason for the missing connection; empty if there is one
     * @param product {@code version()}; empty without a connection
     * @param pooler version that a pooler reports; empty if there is no pooler
     */
    public record Link(List<String> addresses, Optional<Refusal> refusal, String product, String pooler, String tls) {
        public Link {
            addresses = List.copyOf(addresses);
        }

        /** Link whose connection is unusable. */
        public Link failed(Refusal because) {
            return new Link(addresses, Optional.of(because), "", "", "");
        }

        boolean isPooler() {
            return refusal.filter(because -> because.code().equals(Refusal.POOLER))
                    .isPresent();
        }

        /** False for other servers that use Postgres' protocol without its logical decoding. */
        public boolean isPostgres() {
            return product.startsWith("PostgreSQL ")
                    && !product.contains("-YB-")
                    && !product.contains("Redshift")
                    && !product.contains("CockroachDB");
        }
    }

    /**
     * @param version server_version_num, for example 180006
     * @param slotKeepBytes max_slot_wal_keep_size; -1 is no limit
     * @param idleSlotSeconds idle_replication_slot_timeout; 0 is none
     * @param clockAheadMillis difference of the server's clock to this one's
     */
    public record Server(
            int version,
            String database,
            boolean inRecovery,
            boolean hotStandbyFeedback,
            String walLevel,
            String encoding,
            int maxSlots,
            int usedSlots,
            int maxWalSenders,
            int usedWalSenders,
            long slotKeepBytes,
            long idleSlotSeconds,
            String synchronousStandbyNames,
            String synchronizedStandbySlots,
            long clockAheadMillis) {

        int majorVersion() {
            return version / 10_000;
        }
    }

    /**
     * @param providerReplication true with a provider's role that replaces REPLICATION
     * @param seesAllSessions true if the role sees the activity of other sessions
     */
    public record Role(
            boolean superuser,
            boolean replication,
            boolean providerReplication,
            boolean createOnDatabase,
            boolean seesAllSessions) {

        boolean mayReplicate() {
            return superuser || replication || providerReplication;
        }
    }

    /**
     * Result of a replication connection.
     *
     * @param refusal reason for the missing connection; empty if it was opened, and only then the rest is valid
     * @param walSenderTimeoutMillis effective value on the connection; 0 is none
     */
    public record Replication(
            Optional<Refusal> refusal, String systemId, int timeline, OptionalLong walSenderTimeoutMillis) {}

    /**
     * @param generated setting for generated columns; empty below 18
     * @param schemas the schemas that it lists as a whole
     * @param tables the tables that it lists by name; a partitioned one stands for its partitions
     * @param isRestricted true if a table has a column list or a row filter
     */
    public record Publication(
            boolean allTables,
            boolean insert,
            boolean update,
            boolean delete,
            boolean truncate,
            boolean viaRoot,
            String generated,
            List<String> schemas,
            Set<TableName> tables,
            boolean isRestricted) {

        /** Returns the operations that it does not publish. */
        public List<String> leftOut() {
            return Stream.of(
                            insert ? "" : "insert",
                            update ? "" : "update",
                            delete ? "" : "delete",
                            truncate ? "" : "truncate")
                    .filter(name -> !name.isEmpty())
                    .toList();
        }

        /** Returns its tables and schemas, as the names and patterns of a source. */
        public List<String> listed() {
            return allTables
                    ? List.of("*.*")
                    : Stream.concat(
                                    schemas.stream().map(TablePattern::ofSchema),
                                    tables.stream().map(TableName::exactText))
                            .sorted()
                            .toList();
        }

        /** Also true for a partitioned table without partitions, which Postgres does not show among the published ones. */
        public boolean lists(String table) {
            TableName name = TableName.parse(table);
            return allTables || schemas.contains(name.schema()) || tables.contains(name);
        }
    }

    /**
     * @param kind pg_class.relkind: r, p, …
     * @param identity pg_class.relreplident: d, i, f, n
     * @param toastable columns outside the identity that an update omits if they are large and unchanged
     * @param rejection present if Postgres refuses its updates and deletes while all its changes are published
     * @param rowSecurity row-level security hides rows from this role
     * @param lesserPartitions if the table has REPLICA IDENTITY FULL, what gives that to the partitions that lack it
     */
    public record Table(
            String name,
            char kind,
            boolean unlogged,
            char identity,

            boolean toastable,
            List<String> generated,
            Optional<RejectedWrites> rejection,
            boolean hasChildren,
            boolean rowSecurity,
            boolean mayUseSchema,
            boolean maySelect,
            boolean owned,
            boolean published,
            IdentityAdvice lesserPartitions) {

        public Table {
            generated = List.copyOf(generated);
        }

        boolean isTable() {
            return kind == 'r' || kind == 'p';
        }

        /** If false, Postgres refuses UPDATE and DELETE as soon as the table is published for them. */
        public boolean mayBePublished() {
            return rejection.isEmpty();
        }
    }

    /**
     * @param plugin empty for a physical slot
     * @param lostBecause reason of the slot's invalidation; empty while it is valid
     * @param reader application_name of the reader; empty if there is none
     */
    public record Slot(
            String plugin,
            String database,
            boolean temporary,
            boolean twoPhase,
            boolean failover,
            boolean synced,
            String walStatus,
            String lostBecause,
            int activePid,
            String reader) {}

    /** @param name {@code pid 123} or {@code prepared 'gid'} */
    public record OpenTransaction(String name, String by, long seconds, String endingSql) {}

    /** @param retainedBytes WAL that the slot retains; -1 if unknown */
    public record OtherSlot(String name, String database, boolean active, long retainedBytes) {}

    /** @param active true if a standby reads it */
    public record StandbySlot(String name, boolean active) {}

    /**
     * Columns whose values need care, {@code schema.table.column} each.
     *
     * @param looseKeys key columns that ordered groups ignore, because equal values can have different texts
     * @param largeBigints bigint columns with values beyond 2^53, as far as the statistics show
     * @param unreadable by table, why the query for the large values that an update has not changed fails
     */
    public record Values(List<String> looseKeys, List<String> largeBigints, Map<String, String> unreadable) {

        public Values(List<String> looseKeys, List<String> largeBigints) {
            this(looseKeys, largeBigints, Map.of());
        }

        public Values {
            looseKeys = List.copyOf(looseKeys);
            largeBigints = List.copyOf(largeBigints);
        }
    }

    /** @param refusal empty if a test message came back */
    public record DryRun(Optional<Refusal> refusal, long millis) {}
}
