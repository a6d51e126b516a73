package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Net changes of several writes, sorted. A row that was inserted and deleted again is not among them. Immutable, so that
 * a view needs no lock: each write copies the references.
 */
final class WriteBuffer implements Overlay {
    static final WriteBuffer EMPTY = new WriteBuffer(new Change[0], 0, 0);

    private final Change[] changes;
    private final int size;
    private final long bytes;

    /** Place behind the last change that was found: most reads follow each other. Any value is right, so it has no lock. */
    private int likely;

    private WriteBuffer(Change[] changes, int size, long bytes) {
        this.changes = changes;
        this.size = size;
        this.bytes = bytes;
    }

    int size() {
        return size;
    }

    /** Size of keys and values. */
    long bytes() {
        return bytes;
    }

    WriteBuffer with(Changes write) {
        Change[] later = write.list().toArray(new Change[0]);
        Arrays.sort(later, (one, other) -> compare(one, other.family(), other.key()));
        Change[] merged = new Change[size + later.length];
        int taken = 0;
        int count = 0;
        long sum = bytes;
        for (Change change : later) {
            int found = searchNear(taken, change);
            int place = placeOf(found);
            System.arraycopy(changes, taken, merged, count, place - taken);
            count += place - taken;
            taken = place;
            Change net = change;
            if (found >= 0) {
                sum -= changes[taken].bytes();
                net = change.after(changes[taken++]);
            }
            if (net != null) {
                sum += net.bytes();
                merged[count++] = net;
            }
        }
        System.arraycopy(changes, taken, merged, count, size - taken);
        return new WriteBuffer(merged, count + size - taken, sum);
    }

    Changes changes() {
        Changes all = new Changes();
        Arrays.stream(changes, 0, size).forEach(all::add);
        return all;
    }

    @Override
    public @Nullable Change at(ColumnFamily family, byte[] key) {
        int guess = likely;
        int found = guess < size && compare(changes[guess], family, key) == 0 ? guess : search(0, family, key);
        if (found < 0) {
            return null;
        }
        likely = found + 1;
        return changes[found];
    }

    @Override
    public @Nullable Change before(ColumnFamily family, byte[] key) {
        int place = placeOf(search(0, family, key));
        return place > 0 && changes[place - 1].family() == family ? changes[place - 1] : null;
    }

    @Override
    public Iterator<Change> within(ColumnFamily family, KeyRange range) {
        int from = placeOf(search(0, family, range.from()));
        int to = placeOf(search(from, family, range.to()));
        return Arrays.asList(changes).subList(from, to).iterator();
    }

    /** Most keys of a write follow each other. */
    private int searchNear(int from, Change change) {
        int order = from == size ? 1 : compare(changes[from], change.family(), change.key());
        if (order < 0) {
            return search(from + 1, change.family(), change.key());
        }
        return order == 0 ? from : -from - 1;
    }

    /** As {@link Arrays#binarySearch}. */
    private int search(int from, ColumnFamily family, byte[] key) {
        int low = from;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(changes[middle], family, key);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    private static int placeOf(int found) {
        return found < 0 ? -found - 1 : found;
    }

    private static int compare(Change change, ColumnFamily family, byte[] key) {
        return change.family() == family
                ? Keys.compare(change.key(), key)
                : change.family().compareTo(family);
    }
}
