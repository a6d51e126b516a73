package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Projection;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the columns of an announced table that a source must not store. The stream has only their names at the time of the change, so a
 * column stays only if it cannot be an excluded one under another name. Pure.
 *
 * @param excluded the entries of the source's definition that mean this table
 * @param last the newest version of the table, which has only columns that were stored
 * @param xid the transaction in which the stream has the relation
 */
record ExcludedAttributes(
        List<ExcludedColumn> excluded, Optional<TableVersion> last, Relation relation, int xid, CatalogView catalog) {

    TableVersions.Exclusion find() {
        TableShape shape = catalog.table(relation.oid())
                .filter(_ -> catalog.snapshot().sees(xid))
                .orElse(null);
        List<List<Integer>> numbers = shape == null
                ? Collections.nCopies(relation.columns().size(), List.of())
                : new AttributeMatch(last, relation, xid, shape, catalog.snapshot()).numbers();
        Set<Integer> unsafe = shape == null ? ownNumbers() : unsafeNumbers(shape);
        BitSet dropped = new BitSet();
        for (int i = 0; i < numbers.size(); i++) {
            List<Integer> possible = numbers.get(i);
            Relation.Column column = relation.columns().get(i);
            boolean isCertain = isExcludedName(column.name()) || (!possible.isEmpty() && unsafe.containsAll(possible));
            boolean isPossible =
                    possible.isEmpty() ? mayBeExcluded(i, unsafe) : !Collections.disjoint(possible, unsafe);
            // A column of the key cannot be excluded, so a doubt does not count against it.
            dropped.set(i, isCertain || (isPossible && !relation.isKey(column)));
        }
        List<TableShape.Attribute> inKey = shape == null ? List.of() : excludedFromKey(shape);
        // Adding a primary key alters its columns, unless they were NOT NULL already.
        Set<Integer> settled = inKey.stream()
                .filter(one -> last.isEmpty() || !catalog.snapshot().beganAfter(one.alteredBy(), xid))
                .map(TableShape.Attribute::number)
                .collect(Collectors.toSet());
        BitSet primaryKey = new BitSet();
        for (int i = 0; i < numbers.size(); i++) {
            primaryKey.set(i, !Collections.disjoint(numbers.get(i), settled));
        }
        return new TableVersions.Exclusion(
                new Projection(relation, dropped, primaryKey),
                last.filter(_ -> settled.size() < inKey.size()).map(TableVersion::key));
    }

    /** With another replica identity than FULL, the relation itself says which columns identify a row. */
    private List<TableShape.Attribute> excludedFromKey(TableShape shape) {
        return shape.attributes().stream()
                .filter(one -> relation.identity() == Relation.Identity.FULL
                        && one.presence() == TableShape.Presence.EXCLUDED
                        && shape.key().primaryKey().contains(one.name()))
                .toList();
    }

    private boolean isExcludedName(String name) {
        return excluded.stream().anyMatch(one -> one.column().equals(name));
    }

    private Set<Integer> ownNumbers() {
        return excluded.stream()
                .filter(one -> one.oid() == relation.oid())
                .map(ExcludedColumn::number)
                .collect(Collectors.toSet());
    }

    /** A partition has numbers of its own, and a dropped attribute has no name. So any that was never stored may have been the excluded one. */
    private Set<Integer> unsafeNumbers(TableShape shape) {
        Set<Integer> unsafe = new HashSet<>(ownNumbers());
        Set<Integer> stored = storedNumbers();
        boolean isInherited = excluded.stream().anyMatch(one -> one.oid() != relation.oid());
        for (TableShape.Attribute one : shape.attributes()) {
            if (one.presence() == TableShape.Presence.EXCLUDED
                    || (isInherited && one.isDropped() && !stored.contains(one.number()))) {
                unsafe.add(one.number());
            }
        }
        return unsafe;
    }

    private Set<Integer> storedNumbers() {
        return last.stream()
                .flatMap(version -> version.origin().attributes().stream())
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    /**
     * Decides without the catalog. If the excluded names are there and all others are known, nothing was renamed but for a swap of names,
     * which the place of a column shows.
     */
    private boolean mayBeExcluded(int index, Set<Integer> unsafe) {
        String name = relation.columns().get(index).name();
        if (last.isEmpty()) {
            return unsafe.contains(index + 1)
                    && relation.columns().stream().noneMatch(one -> isExcludedName(one.name()));
        }
        List<String> known =
                last.get().columns().stream().map(TableColumn::name).toList();
        if (!known.contains(name)) {
            return true;
        }
        List<Integer> all = Stream.concat(storedNumbers().stream(), unsafe.stream())
                .distinct()
                .sorted()
                .toList();
        return all.size() <= relation.columns().size() && index < all.size() && unsafe.contains(all.get(index));
    }
}
