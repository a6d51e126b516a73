package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.TableShape.Attribute;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.versions.ColumnIdentities.Identity;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableColumn.OldRows;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableOrigin.Partitions;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes a table's version of a sighting and of its last version. Pure. */
final class NextVersion {

    /** A table whose enums have more labels together is stored without them, so that its version fits into an entry of the log. */
    private static final int MAX_LABELS = 20_000;

    private final Sighting seen;
    private final Optional<TableVersion> last;
    private final int number;
    private final long catalog;
    private final int truncatedBy;

    /** The last version, unless the database has been dumped and restored since, which changes oids and attribute numbers. */
    private final Optional<TableVersion> comparable;

    private final TableOrigin lastOrigin;
    private final TableOrigin.Terms terms;

    /** @param truncatedBy the transaction of the last truncate that the stream has sent for the table, or 0 */
    NextVersion(Sighting seen, Optional<TableVersion> last, int number, long catalog, int truncatedBy) {
        this.truncatedBy = truncatedBy;
        this.seen = seen;
        this.last = last;
        this.number = number;
        this.catalog = catalog;
        this.comparable = last.filter(version -> version.origin().catalog() == catalog);
        this.lastOrigin = comparable.map(TableVersion::origin).orElse(TableOrigin.NONE);
        this.terms = seen.terms(lastOrigin.terms()).withTraits(Traits.of(seen, comparable));
    }

    static TableVersion dropped(TableVersion last, int number, Lsn lsn, long micros) {
        return copy(
                last,
                number,
                TableVersion.State.DROPPED,
                moved(last.origin(), lsn, micros, 0, last.origin().terms().lasting()));
    }

    static TableVersion watched(TableVersion version) {
        TableOrigin was = version.origin();
        return copy(
                version,
                version.number(),
                version.state(),
                moved(was, was.lsn(), was.micros(), was.xid(), was.terms().withTrait(TableTrait.WATCHED)));
    }

    private static TableOrigin moved(TableOrigin was, Lsn lsn, long micros, int xid, TableOrigin.Terms terms) {
        return new TableOrigin(
                lsn,
                micros,
                xid,
                was.catalog(),
                was.oid(),
                was.attributes(),
                was.lastAttribute(),
                was.mayLackColumns(),
                was.idBase(),
                was.files(),
                was.alterations(),
                was.partitions(),
                terms);
    }

    static TableVersion copy(TableVersion of, int number, TableVersion.State state, TableOrigin origin) {
        return new TableVersion(
                number,
                of.tableId(),
                state,
                of.name(),
                of.ancestors(),
                of.columns(),
                of.key(),
                of.replicaIdentity(),
                of.identityColumns(),
                of.rewrites(),
                of.replaces(),
                origin);
    }

    TableVersion make(int tableId, List<Integer> replaces, boolean storesIdentity) {
        if (terms.membership() < 0 && seen.xid() == 0 && last.isPresent()) {
            // The catalog has columns that a list of the publication has kept from readers.
            return copy(
                    last.get(),
                    number,
                    TableVersion.State.LIVE,
                    moved(
                            lastOrigin,
                            seen.lsn(),
                            seen.micros(),
                            0,
                            new TableOrigin.Terms(
                                    terms.membership(),
                                    lastOrigin.terms().composites(),
                                    lastOrigin.terms().wholes(),
                                    lastOrigin.terms().attachedBy(),
                                    last.get().leftOutOfOrder(),
                                    Set.of(),
                                    last.get().origin().terms().identity())));
        }
        Relation relation = seen.relation();
        List<TableColumn> before = last.map(TableVersion::columns).orElse(List.of());
        long idBase =
                last.isPresent() && comparable.isEmpty() ? ColumnIdentities.newIdBase(number) : lastOrigin.idBase();
        List<List<Integer>> lastNumbers =
                comparable.isPresent() ? lastOrigin.attributes() : unknownNumbers(before.size());
        List<Identity> identities =
                new ColumnIdentities(before, lastNumbers, relation.columns(), number, idBase).of(numbers());
        List<TableColumn> columns = columns(identities);
        Optional<TableShape> settled = seen.shape().filter(shape -> isSettled(shape, columns));
        boolean rewritten = settled.filter(this::isRewritten).isPresent()
                || columns.stream().anyMatch(this::hasLostLabel)
                || hasAlteredComposite()
                || before.stream().anyMatch(this::hasReusedLabel);
        TableVersion version = new TableVersion(
                number,
                tableId,
                TableVersion.State.LIVE,
                seen.name(),
                seen.catalog()
                        .table(relation.oid())
                        .map(TableShape::ancestors)
                        .or(() -> last.map(TableVersion::ancestors))
                        .orElse(List.of()),
                columns,
                seen.key(),
                TableVersion.ReplicaIdentity.valueOf(relation.identity().name()),
                relation.columns().stream()
                        .filter(Relation.Column::identity)
                        .map(Relation.Column::name)
                        .toList(),
                last.map(TableVersion::rewrites).orElse(0) + (rewritten ? 1 : 0),
                replaces,
                origin(identities, idBase, settled, terms));
        TableOrigin.Terms ordered = (storesIdentity ? withEvidence(columns, rewritten) : terms)
                .leavingOutOfOrder(leftOutOfOrder(version, identities))
                .identifiedBy(
                        storesIdentity
                                ? new NextIdentity(
                                                seen,
                                                last,
                                                version,
                                                column -> attribute(identities.get(columns.indexOf(column))))
                                        .make()
                                : Optional.empty());
        return copy(version, number, version.state(), origin(identities, idBase, settled, ordered));
    }

    /** Adds what tells a reader of the versions whether rows have changed without events, and when. */
    private TableOrigin.Terms withEvidence(List<TableColumn> columns, boolean rewritten) {
        Map<Integer, Long> digests = new HashMap<>(terms.composites());
        columns.forEach(column -> labelDigest(column.type())
                .ifPresent(digest -> digests.put(column.type().oid(), digest)));
        TableOrigin.Terms digested = terms.withComposites(digests);
        return seen.shape()
                .filter(_ -> comparable.isPresent() && !rewritten)
                .flatMap(shape -> Traits.ofFiles(seen, shape, lastOrigin, truncatedBy != 0))
                .map(digested::withTrait)
                .orElse(digested);
    }

    /** Returns a digest of the oids that the labels of a type have in the catalog. */
    private Optional<Long> labelDigest(ColumnType type) {
        return Optional.ofNullable(seen.catalog().labels().get(type.oid()))
                .map(oids -> type.labels().stream()
                        .mapToLong(label -> oids.getOrDefault(label, 0L))
                        .reduce(1, (digest, oid) -> digest * 1_000_003 + oid));
    }

    /** A label that is renamed and added again has another oid. */
    private boolean hasReusedLabel(TableColumn was) {
        Long stored = lastOrigin.terms().composites().get(was.type().oid());
        return stored != null
                && labelDigest(was.type()).filter(now -> !now.equals(stored)).isPresent();
    }

    /** Without the catalog, a column that was left out stays so. */
    private List<String> leftOutOfOrder(TableVersion version, List<Identity> identities) {
        List<String> before = last.map(TableVersion::leftOutOfOrder).orElse(List.of());
        return KeySpelling.leftOutOfOrder(version.orderColumns(), column -> {
            Identity identity = identities.get(version.columns().indexOf(column));
            return attribute(identity)
                    .map(Attribute::nondeterministic)
                    .orElseGet(() -> identity.before()
                            .filter(was -> before.contains(was.name()))
                            .isPresent());
        });
    }

    private List<List<Integer>> numbers() {
        TableShape shape = seen.shape().orElse(null);
        if (shape == null) {
            return unknownNumbers(seen.relation().columns().size());
        }
        return seen.xid() == 0
                ? shape.publishedAttributes().stream()
                        .map(attribute -> List.of(attribute.number()))
                        .toList()
                : new AttributeMatch(
                                comparable,
                                seen.relation(),
                                seen.xid(),
                                shape,
                                seen.catalog().snapshot())
                        .numbers();
    }

    private static List<List<Integer>> unknownNumbers(int columns) {
        return Collections.nCopies(columns, List.of());
    }

    private List<TableColumn> columns(List<Identity> identities) {
        List<Relation.Column> announced = seen.relation().columns();
        long labels = announced.stream()
                .flatMap(column -> seen.catalog().typeOf(column).stream())
                .mapToLong(type -> type.labels().size())
                .sum();
        List<TableColumn> columns = new ArrayList<>();
        for (int i = 0; i < announced.size(); i++) {
            Relation.Column column = announced.get(i);
            Identity identity = identities.get(i);
            ColumnType type = type(column, identity);
            columns.add(new TableColumn(
                    identity.id(),
                    column.name(),
                    labels > MAX_LABELS ? type.withoutLabels() : type,
                    isNotNull(identity),
                    identity.mayBe(),
                    identity.before().map(TableColumn::oldRows).orElseGet(() -> oldRows(column, identity))));
        }
        return columns;
    }

    private ColumnType type(Relation.Column column, Identity identity) {
        return seen.catalog()
                .typeOf(column)
                .or(() -> identity.before().map(TableColumn::type).filter(type -> type.oid() == column.type()))
                .orElseGet(() -> ColumnType.unknown(column.type(), column.modifier()));
    }

    private Optional<Attribute> attribute(Identity identity) {
        return seen.shape()
                .filter(shape -> identity.numbers().size() == 1
                        && identity.numbers().get(0) <= shape.attributes().size())
                .map(shape -> shape.attributes().get(identity.numbers().get(0) - 1))
                .filter(attribute -> !attribute.isDropped());
    }

    private boolean isNotNull(Identity identity) {
        boolean was = identity.before().filter(TableColumn::notNull).isPresent();
        return attribute(identity)
                .map(now -> now.notNull() && (was || !seen.mayBeAlteredLater(now)))
                .orElse(was);
    }

    /** A rewrite moves the missing value into the rows, so the catalog tells only while the table has the same files. */
    private OldRows oldRows(Relation.Column column, Identity identity) {
        boolean hasSameFiles = comparable.isPresent()
                && seen.shape()
                        .filter(shape -> shape.files() == lastOrigin.files())
                        .isPresent();
        return attribute(identity)
                .filter(now -> hasSameFiles
                        && identity.mayBe().isEmpty()
                        && now.column().type() == column.type()
                        && isNew(now))
                .map(Attribute::missing)
                .orElse(OldRows.UNKNOWN);
    }

    /** An attribute that enters the publication later has values of its own. */
    private boolean isNew(Attribute attribute) {
        return attribute.number() > lastOrigin.lastAttribute() && !lastOrigin.mayLackColumns();
    }

    /** Returns whether the catalog is not ahead of the sighting, so that a rewrite which it shows belongs before it. */
    private boolean isSettled(TableShape shape, List<TableColumn> columns) {
        boolean isAltered =
                last.filter(version -> !version.columns().equals(columns)).isPresent();
        return shape.relation().columns().equals(seen.relation().columns())
                && shape.attributes().stream()
                        .noneMatch(attribute ->
                                isAltered ? seen.isAlteredLater(attribute) : seen.mayBeAlteredLater(attribute));
    }

    /** TRUNCATE, VACUUM FULL and CLUSTER give a table new files too, but alter no attribute. */
    private boolean isRewritten(TableShape shape) {
        return comparable.isPresent()
                && shape.files() != lastOrigin.files()
                && shape.alterations(lastOrigin.lastAttribute()) != lastOrigin.alterations();
    }

    private boolean hasAlteredComposite() {
        return lastOrigin.terms().composites().entrySet().stream()
                .anyMatch(was -> !terms.composites()
                        .getOrDefault(was.getKey(), was.getValue())
                        .equals(was.getValue()));
    }

    /** Renaming a label changes the rows that have it. */
    private boolean hasLostLabel(TableColumn now) {
        return now.type().kind() == ColumnType.Kind.ENUM
                && comparable
                        .flatMap(version -> version.column(now.id()))
                        .filter(was -> !Set.copyOf(now.type().labels())
                                .containsAll(was.type().labels()))
                        .isPresent();
    }

    private TableOrigin origin(
            List<Identity> identities, long idBase, Optional<TableShape> settled, TableOrigin.Terms withTerms) {
        List<List<Integer>> numbers = identities.stream().map(Identity::numbers).toList();
        // A generated column that loses its expression must not look like a new one.
        int lastGenerated = settled.stream()
                .flatMap(shape -> shape.attributes().stream())
                .filter(attribute ->
                        attribute.presence() == TableShape.Presence.GENERATED && !seen.mayBeAlteredLater(attribute))
                .mapToInt(Attribute::number)
                .reduce(lastOrigin.lastAttribute(), Math::max);
        int lastAttribute = numbers.stream()
                .filter(some -> !some.isEmpty())
                .mapToInt(some -> some.get(0))
                .reduce(lastGenerated, Math::max);
        boolean mayLackColumns = seen.shape()
                .map(shape -> shape.hasColumnList()
                        || shape.attributes().stream()
                                .anyMatch(attribute -> attribute.presence() == TableShape.Presence.EXCLUDED)
                        || shape.attributes().stream()
                                .skip(lastAttribute)
                                .anyMatch(attribute -> attribute.presence() == TableShape.Presence.GENERATED))
                .orElse(true);
        return new TableOrigin(
                seen.lsn(),
                seen.micros(),
                seen.xid(),
                catalog,
                seen.relation().oid(),
                numbers,
                lastAttribute,
                mayLackColumns || (settled.isEmpty() && lastOrigin.mayLackColumns()),
                idBase,
                settled.filter(shape -> !awaitsTruncate(shape))
                        .map(TableShape::files)
                        .orElse(lastOrigin.files()),
                settled.map(shape -> shape.alterations(lastAttribute)).orElse(lastOrigin.alterations()),
                partitions(settled),
                withTerms);
    }

    private Partitions partitions(Optional<TableShape> settled) {
        Partitions was = last.map(version -> version.origin().partitions()).orElse(Partitions.NONE);
        List<TableShape.Partition> now = seen.catalog()
                .table(seen.relation().oid())
                .map(TableShape::partitions)
                .orElse(null);
        if (now == null) {
            return was;
        }
        Set<Integer> known = Set.copyOf(lastOrigin.partitions().oids());
        List<Integer> oids = now.stream().map(TableShape.Partition::oid).toList();
        boolean hasAll = Set.copyOf(oids).containsAll(known);
        // Postgres sends no changes of a partition while it is detached.
        boolean wasAway = hasAll
                && !lastOrigin.terms().equals(TableOrigin.Terms.UNKNOWN)
                && lastOrigin.terms().attachedBy()
                        != now.stream()
                                .filter(one -> known.contains(one.oid()))
                                .mapToInt(TableShape.Partition::attachedBy)
                                .sum();
        boolean attached = wasAway
                || (comparable.isPresent()
                        && now.stream().anyMatch(one -> one.mayHaveBroughtRows() && !known.contains(one.oid())));
        boolean removed = wasAway
                || !hasAll
                || settled.filter(shape -> mayHaveTruncatedPartition(shape) && !awaitsTruncate(shape))
                        .isPresent();
        return new Partitions(oids, was.attachments() + (attached ? 1 : 0), was.removals() + (removed ? 1 : 0));
    }

    /**
     * Postgres sends nothing for the TRUNCATE of a partition, which shows only by its new file. New files are harmless only if one transaction
     * has made all of them, and has truncated or rewritten the root.
     */
    private boolean mayHaveTruncatedPartition(TableShape shape) {
        if (comparable.isEmpty() || shape.partitions().isEmpty() || shape.files() == lastOrigin.files()) {
            return false;
        }
        Set<Integer> xids = makersOfFiles(shape);
        return xids.size() > 1 || !(isRewritten(shape) || xids.contains(truncatedBy));
    }

    /** The stream may still bring the truncate of the root, so this is left to a view of the catalog that the stream has passed. */
    private boolean awaitsTruncate(TableShape shape) {
        return seen.xid() != 0
                && mayHaveTruncatedPartition(shape)
                && makersOfFiles(shape).size() == 1;
    }

    private Set<Integer> makersOfFiles(TableShape shape) {
        Set<Integer> known = Set.copyOf(lastOrigin.partitions().oids());
        return shape.partitions().stream()
                .filter(one -> one.isLeaf() && (known.contains(one.oid()) || one.newFileBy() != 0))
                .map(TableShape.Partition::newFileBy)
                .collect(Collectors.toSet());
    }
}
