package dev.penstock.replicator.versions;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableColumn;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which columns of a table's next version are those of its last one, and records the doubt where that is open. */
final class ColumnIdentities {

    /**
     * @param before the same column in the last version
     * @param numbers its possible attribute numbers; none if they are unknown
     */
    record Identity(long id, List<Long> mayBe, Optional<TableColumn> before, List<Integer> numbers) {}

    /** Each version has a range of ids. Its halves are above Postgres' limit of 1,600 attributes. */
    private static final long IDS_PER_VERSION = 4_096;

    private final List<TableColumn> last;
    private final List<List<Integer>> lastNumbers;
    private final List<Relation.Column> next;
    private final int version;
    private final long idBase;

    /** @param version the number of the next version */
    ColumnIdentities(
            List<TableColumn> last,
            List<List<Integer>> lastNumbers,
            List<Relation.Column> next,
            int version,
            long idBase) {
        this.last = last;
        this.lastNumbers = lastNumbers;
        this.next = next;
        this.version = version;
        this.idBase = idBase;
    }

    /** Returns the base of the ids for a table whose attributes are numbered anew from this version on. */
    static long newIdBase(int version) {
        return version * IDS_PER_VERSION + IDS_PER_VERSION / 2;
    }

    List<Identity> of(List<List<Integer>> numbers) {
        boolean areNumbered =
                Stream.concat(lastNumbers.stream(), numbers.stream()).noneMatch(List::isEmpty);
        List<Integer> displaced = areNumbered ? List.of() : displaced(numbers);
        return IntStream.range(0, next.size())
                .mapToObj(i -> areNumbered ? byNumbers(i, numbers.get(i)) : byName(i, numbers.get(i), displaced))
                .toList();
    }

    private Identity byNumbers(int column, List<Integer> numbers) {
        List<Integer> related = IntStream.range(0, last.size())
                .filter(i -> !Collections.disjoint(lastNumbers.get(i), numbers))
                .boxed()
                .toList();
        if (related.isEmpty() && numbers.size() == 1) {
            return new Identity(idBase + numbers.get(0), List.of(), Optional.empty(), numbers);
        }
        for (int i : related) {
            if ((numbers.size() == 1 && numbers.equals(lastNumbers.get(i)))
                    || goesOnDespiteDoubt(i, column, numbers, related)) {
                return kept(i, related, numbers);
            }
        }
        SortedSet<Long> mayBe = idsOf(related);
        numbers.forEach(number -> mayBe.add(idBase + number));
        return new Identity(freshId(column), List.copyOf(mayBe), Optional.empty(), numbers);
    }

    /** A column with its old name goes on if its doubt is recorded already, or if it can otherwise only be a new attribute. */
    private boolean goesOnDespiteDoubt(int before, int column, List<Integer> numbers, List<Integer> related) {
        TableColumn was = last.get(before);
        boolean isRecorded = numbers.stream().allMatch(number -> was.mayBe().contains(idBase + number));
        boolean isOnlyOld =
                related.size() == 1 && numbers.contains(lastNumbers.get(before).get(0));
        return was.name().equals(next.get(column).name()) && (isRecorded || isOnlyOld);
    }

    /** Without the catalog a column can be any displaced one that did not stand before it. */
    private Identity byName(int column, List<Integer> numbers, List<Integer> displaced) {
        Relation.Column now = next.get(column);
        int same = last.stream().map(TableColumn::name).toList().indexOf(now.name());
        if (same < 0 || displaced.contains(same)) {
            List<Integer> related = displaced.stream().filter(i -> i >= column).toList();
            return new Identity(freshId(column), List.copyOf(idsOf(related)), Optional.empty(), numbers);
        }
        // It may have been dropped, and a displaced column directly after it may have got its name.
        List<Integer> related = IntStream.iterate(same + 1, displaced::contains, i -> i + 1)
                .filter(i -> last.get(i).type().oid() == now.type())
                .boxed()
                .toList();
        return kept(same, related, numbers.isEmpty() && related.isEmpty() ? lastNumbers.get(same) : numbers);
    }

    /** Returns the indexes of the last version's columns whose name is gone, or stands where the column cannot have moved. */
    private List<Integer> displaced(List<List<Integer>> numbers) {
        List<String> names = next.stream().map(Relation.Column::name).toList();
        List<Integer> now =
                last.stream().map(column -> names.indexOf(column.name())).toList();
        return IntStream.range(0, last.size())
                .filter(i -> now.get(i) < 0
                        || now.get(i) > i
                        || hasOvertaken(i, now)
                        || differ(lastNumbers.get(i), numbers.get(now.get(i))))
                .boxed()
                .toList();
    }

    private static boolean hasOvertaken(int column, List<Integer> now) {
        return IntStream.range(0, now.size())
                .anyMatch(other -> now.get(other) >= 0 && (other < column) != (now.get(other) < now.get(column)));
    }

    private static boolean differ(List<Integer> numbers, List<Integer> others) {
        return !numbers.isEmpty() && !others.isEmpty() && Collections.disjoint(numbers, others);
    }

    private Identity kept(int before, List<Integer> related, List<Integer> numbers) {
        TableColumn was = last.get(before);
        SortedSet<Long> mayBe = new TreeSet<>(was.mayBe());
        if (!numbers.equals(lastNumbers.get(before)) || numbers.isEmpty()) {
            mayBe.addAll(idsOf(related));
        }
        mayBe.remove(was.id());
        return new Identity(was.id(), List.copyOf(mayBe), Optional.of(was), numbers);
    }

    private SortedSet<Long> idsOf(List<Integer> indexes) {
        SortedSet<Long> ids = new TreeSet<>();
        for (int i : indexes) {
            ids.add(last.get(i).id());
            ids.addAll(last.get(i).mayBe());
        }
        return ids;
    }

    private long freshId(int column) {
        return version * IDS_PER_VERSION + column;
    }
}
