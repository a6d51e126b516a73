package dev.penstock.replicator.documents;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.KeyHash;
import java.util.Arrays;
import java.util.BitSet;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Digests of the last events of recently built documents, so that an unchanged one is mostly not stored again. A document takes the place
 * of any other with a similar hash of its key. One thread.
 */
final class RecentDocuments {

    /** Half a megabyte. */
    private static final int PLACES = 1 << 16;

    private final long[] digests = new long[PLACES];
    private final BitSet inserted = new BitSet(PLACES);

    /** Takes note of an event, and returns whether readers need it. They need each read, and an insert also after an equal update. */
    boolean isNews(ChangeEvent event) {
        int place = placeOf(event);
        long digest = digest(event);
        boolean isInsert = event.action() == Action.INSERT;
        if (digests[place] == digest && event.action() != Action.READ && (!isInsert || inserted.get(place))) {
            return false;
        }
        digests[place] = digest;
        inserted.set(place, isInsert);
        return true;
    }

    /** Some readers have got a state of this document that others have not. */
    void forget(ChangeEvent event) {
        digests[placeOf(event)] = 0;
    }

    void clear() {
        Arrays.fill(digests, 0);
    }

    private static int placeOf(ChangeEvent event) {
        return (int) event.keyHash() & (PLACES - 1);
    }

    /** The two checksums have different polynomials, and processors compute them far faster than any hash. */
    private static long digest(ChangeEvent event) {
        CRC32 low = new CRC32();
        CRC32C high = new CRC32C();
        low.update(event.record());
        high.update(event.record());
        long content = high.getValue() << Integer.SIZE | low.getValue();
        return KeyHash.finish(event.action() == Action.DELETE ? ~content : content);
    }
}
