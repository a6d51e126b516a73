package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.TableShape.Attribute;
import dev.penstock.replicator.feed.TableShape.Presence;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableVersion;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the attribute numbers of a relation's columns, which the stream does not send. The relation lies between the table's last
 * version and the catalog, and columns never change their order. That decides it, unless a column was dropped in between.
 *
 * <p>Then there are two witnesses: the names, and the ids of the transactions that altered the attributes. Names mislead when they are
 * used again, and ids when transactions overlap. So a column has every number that either of them allows.
 */
final class AttributeMatch {

    private final List<Relation.Column> columns;
    private final TableShape now;
    private final List<Attribute> attributes;
    private final Snapshot snapshot;
    private final int xid;
    private final int lastKnown;

    /** The names in the last version, by each number that they may have had. */
    private final Map<Integer, Set<String>> formerNames = new HashMap<>();

    /** The numbers that the last version had for certain. */
    private final Set<Integer> certain = new HashSet<>();

    /** The names of the attributes that nobody has altered since the relation. */
    private final Set<String> settledNames = new HashSet<>();

    /** @param xid the transaction in which the stream has the relation */
    AttributeMatch(Optional<TableVersion> last, Relation relation, int xid, TableShape now, Snapshot snapshot) {
        this.columns = relation.columns();
        this.now = now;
        this.attributes = now.attributes();
        this.snapshot = snapshot;
        this.xid = xid;
        this.lastKnown = last.map(version -> version.origin().lastAttribute()).orElse(0);
        last.ifPresent(this::remember);
        attributes.stream()
                .filter(this::isSettled)
                .forEach(attribute -> settledNames.add(attribute.column().name()));
    }

    private void remember(TableVersion last) {
        for (int i = 0; i < last.columns().size(); i++) {
            List<Integer> numbers = last.origin().attributes().get(i);
            for (int number : numbers) {
                formerNames
                        .computeIfAbsent(number, first -> new HashSet<>())
                        .add(last.columns().get(i).name());
            }
            if (numbers.size() == 1) {
                certain.addAll(numbers);
            }
        }
    }

    /** Returns the possible numbers of each column. There are none if the catalog contradicts the relation. */
    List<List<Integer>> numbers() {
        List<BitSet> found = Alignment.best(columns.size(), attributes.size(), new ByNames());
        List<BitSet> byTransactions = Alignment.best(columns.size(), attributes.size(), new ByTransactions());
        for (int i = 0; i < found.size(); i++) {
            found.get(i).or(byTransactions.get(i));
        }
        allowPresentShape(found);
        return found.stream()
                .map(indexes -> indexes.stream()
                        .mapToObj(i -> attributes.get(i).number())
                        .toList())
                .toList();
    }

    /** Both witnesses can mislead at once. So if the table has the relation's columns today, the renames that led there may have come first. */
    private void allowPresentShape(List<BitSet> found) {
        if (!now.relation().columns().equals(columns)) {
            return;
        }
        List<Attribute> published = now.publishedAttributes();
        for (int i = 0; i < published.size(); i++) {
            if (wasInLastVersion(published.get(i))) {
                found.get(i).set(published.get(i).number() - 1);
            }
        }
    }

    private boolean isSettled(Attribute attribute) {
        return attribute.alteredBy() != xid && !snapshot.beganAfter(attribute.alteredBy(), xid);
    }

    private boolean wasInLastVersion(Attribute attribute) {
        return formerNames.containsKey(attribute.number());
    }

    private boolean hasName(int column, Attribute attribute) {
        return attribute.column().name().equals(columns.get(column).name());
    }

    private boolean canBe(int column, Attribute attribute) {
        return wasInLastVersion(attribute)
                || switch (attribute.presence()) {
                    case PUBLISHED, NOT_LISTED, EXCLUDED -> true;
                    case GENERATED -> hasName(column, attribute);
                    case DROPPED -> attribute.number() > lastKnown;
                };
    }

    private boolean canLack(Attribute attribute, boolean isAfterLast) {
        return attribute.presence() != Presence.PUBLISHED
                || (!certain.contains(attribute.number()) && (isAfterLast || attribute.number() <= lastKnown));
    }

    /** Prefers the ways that need the fewest renames. */
    private final class ByNames implements Alignment.Rules {

        @Override
        public int score(int column, int index) {
            Attribute attribute = attributes.get(index);
            if (!canBe(column, attribute)) {
                return Alignment.IMPOSSIBLE;
            }
            if (attribute.isDropped() && !wasInLastVersion(attribute) && isSettled(attribute)) {
                return -1;
            }
            boolean hadName = formerNames
                    .getOrDefault(attribute.number(), Set.of())
                    .contains(columns.get(column).name());
            int forPresentName = isSettled(attribute) ? 3 : 1;
            return (hadName ? 2 : 0) + (hasName(column, attribute) ? forPresentName : 0);
        }

        @Override
        public boolean mayLack(int index, boolean isAfterLast) {
            return canLack(attributes.get(index), isAfterLast);
        }
    }

    /** Allows all ways that are possible if transactions took effect in the order of their ids. */
    private final class ByTransactions implements Alignment.Rules {

        @Override
        public int score(int column, int index) {
            Attribute attribute = attributes.get(index);
            boolean fits = isSettled(attribute)
                    ? hasName(column, attribute)
                    : !settledNames.contains(columns.get(column).name());
            return fits && canBe(column, attribute) ? 0 : Alignment.IMPOSSIBLE;
        }

        /** A subtransaction has a higher id than its parent, so only the names can tell that it has dropped a column already. */
        @Override
        public boolean mayLack(int index, boolean isAfterLast) {
            Attribute attribute = attributes.get(index);
            if (attribute.isDropped() && snapshot.beganAfter(attribute.alteredBy(), xid)) {
                return !certain.contains(attribute.number()) && (isAfterLast || attribute.number() <= lastKnown);
            }
            return isSettled(attribute) || canLack(attribute, isAfterLast);
        }
    }
}
