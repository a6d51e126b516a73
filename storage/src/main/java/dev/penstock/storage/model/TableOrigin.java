package dev.penstock.storage.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where a version of a table stands in Postgres. The replicator needs it to make the next version. Others use only the LSN, the time and
 * the counts of the partitions.
 *
 * @param lsn from which on the version applies
 * @param micros when the source noticed it, by the database's clock, since 1970 UTC
 * @param xid the transaction whose change brought the version; 0 if it came from the catalog alone
 * @param catalog identifies the catalog in which the oid and the attribute numbers hold
 * @param attributes for each column the values of {@code attnum} that it may have, rising; none if they are unknown
 * @param lastAttribute all attributes up to this number existed already
 * @param mayLackColumns whether the publication has a list of columns, or leaves out generated ones after {@code lastAttribute}
 * @param idBase a new column's id is this plus its attribute number
 * @param files digest of the table's files; 0 if unknown
 * @param alterations digest of the transactions that last altered the attributes up to {@code lastAttribute}
 */
public record TableOrigin(
        Lsn lsn,
        long micros,
        int xid,
        long catalog,
        int oid,
        List<List<Integer>> attributes,
        int lastAttribute,
        boolean mayLackColumns,
        long idBase,
        long files,
        long alterations,
        Partitions partitions,
        Terms terms) {

    public static final TableOrigin NONE =
            new TableOrigin(Lsn.ZERO, 0, 0, 0, 0, List.of(), 0, false, 0, 0, 0, Partitions.NONE, Terms.UNKNOWN);

    /**
     * The partitions of a table whose events have the name of the root. Their rows come and go with them, without events.
     *
     * @param oids those of all levels
     * @param attachments rises whenever a table that may have rows becomes a partition
     * @param removals rises whenever a partition is detached or dropped, or may have been truncated
     */
    public record Partitions(List<Integer> oids, int attachments, int removals) {

        public static final Partitions NONE = new Partitions(List.of(), 0, 0);

        public Partitions {
            oids = List.copyOf(oids);
        }
    }

    /**
     * What decides a table's rows beside its columns and files.
     *
     * @param membership a positive digest of its entries in the publication, or one of the constants
     * @param composites for the oid of each type that contains a composite type, a digest of the attributes. From feature level 12 on, an
     *     enum has a digest of its labels and their oids. A table of documents has
     *     its {@linkplain TableOrigin#tableAt joined tables} here.
     * @param wholes how many of its ancestors are partitioned tables in which its rows keep their identity
     * @param attachedBy the sum of the transactions that have attached older tables as its partitions
     * @param leftOutOfOrder empty if equal keys have equal hashes; else the names of the key's columns in which equal values can have
     *     different texts. Ordered groups ignore these columns.
     * @param identity present from feature level 12 on, if rows are identified by other columns than those of the stored hashes
     */
    public record Terms(
            long membership,
            Map<Integer, Long> composites,
            int wholes,
            int attachedBy,
            List<String> leftOutOfOrder,
            Set<TableTrait> traits,
            Optional<RowIdentity> identity) {
        public static final Terms UNKNOWN = new Terms(0, Map.of(), 0, 0);
        public static final long UNPUBLISHED = -1;

        /** Its changes are sent under the name of its root, or under those of its partitions. */
        public static final long UNDER_OTHER_NAME = -2;

        public Terms {
            composites = Collections.unmodifiableMap(new TreeMap<>(composites));
            leftOutOfOrder = List.copyOf(leftOutOfOrder);
            traits = Collections.unmodifiableSet(new TreeSet<>(traits));
        }

        public Terms(long membership, Map<Integer, Long> composites, int wholes, int attachedBy) {
            this(membership, composites, wholes, attachedBy, List.of(), Set.of(), Optional.empty());
        }

        public Terms leavingOutOfOrder(List<String> columns) {
            return new Terms(membership, composites, wholes, attachedBy, columns, traits, identity);
        }

        public Terms identifiedBy(Optional<RowIdentity> other) {
            return new Terms(membership, composites, wholes, attachedBy, leftOutOfOrder, traits, other);
        }

        public Terms withComposites(Map<Integer, Long> others) {
            return new Terms(membership, others, wholes, attachedBy, leftOutOfOrder, traits, identity);
        }

        public Terms withTrait(TableTrait further) {
            Set<TableTrait> all = new TreeSet<>(traits);
            all.add(further);
            return withTraits(all);
        }

        public Terms withTraits(Set<TableTrait> others) {
            return new Terms(membership, composites, wholes, attachedBy, leftOutOfOrder, others, identity);
        }

        /** Returns these terms without what holds only at the beginning of their version. */
        public Terms lasting() {
            Set<TableTrait> lasting = new TreeSet<>(traits);
            lasting.removeAll(Set.of(TableTrait.BEGINS_EMPTY, TableTrait.NEW_FILE, TableTrait.WATCHED));
            return withTraits(lasting);
        }
    }

    /** Stands in place of the catalog for a table of documents. */
    static final long DERIVED = -1;

    public TableOrigin {
        attributes = attributes.stream().map(List::copyOf).toList();
    }

    /** Returns the oid of the table at this place in {@link DocumentTree#all()}, if a version of documents has it. */
    public Optional<Integer> tableAt(int place) {
        return (place == 0 ? Optional.of(idBase) : Optional.ofNullable(terms.composites.get(place)))
                .map(Long::intValue);
    }

    /**
     * @param root oid of the table that gives the documents their keys and the ids of their columns
     * @param joined the oids of the other tables by their places; empty below feature level 9
     */
    public static TableOrigin derived(Lsn lsn, long micros, long root, Map<Integer, Long> joined) {
        return derived(lsn, micros, root, joined, List.of());
    }

    /** The same, for documents whose key has columns that are {@linkplain Terms#leftOutOfOrder left out of the order}. */
    public static TableOrigin derived(
            Lsn lsn, long micros, long root, Map<Integer, Long> joined, List<String> leftOutOfOrder) {
        return new TableOrigin(
                lsn,
                micros,
                0,
                DERIVED,
                0,
                List.of(),
                0,
                false,
                root,
                0,
                0,
                Partitions.NONE,
                new Terms(0, joined, 0, 0).leavingOutOfOrder(leftOutOfOrder));
    }
}
