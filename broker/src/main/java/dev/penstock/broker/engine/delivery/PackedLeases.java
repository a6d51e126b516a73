package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.LeaseRef;
import java.util.ArrayList;
import java.util.List;

/**
 * Leases of one group in 20 bytes each: a leader remembers those of many responses that may still be released.
 * Immutable.
 */
final class PackedLeases {

    private final int groupId;
    private final long generation;
    private final long[] offsets;
    private final long[] leaseIndexes;
    private final int[] ordinals;

    /** @param leases all of the same group and generation, at least one */
    PackedLeases(List<ReceiptHandles.Opened> leases) {
        ReceiptHandles.Opened first = leases.get(0);
        groupId = first.groupId();
        generation = first.generation();
        offsets = new long[leases.size()];
        leaseIndexes = new long[leases.size()];
        ordinals = new int[leases.size()];
        for (int i = 0; i < offsets.length; i++) {
            ReceiptHandles.Opened each = leases.get(i);
            if (each.groupId() != groupId || each.generation() != generation) {
                throw new IllegalArgumentException("expected leases of group " + groupId + ", generation " + generation
                        + ", but got one of group " + each.groupId() + ", generation " + each.generation());
            }
            offsets[i] = each.lease().offset();
            leaseIndexes[i] = each.lease().leaseIndex();
            ordinals[i] = each.lease().leaseOrdinal();
        }
    }

    int groupId() {
        return groupId;
    }

    long generation() {
        return generation;
    }

    List<LeaseRef> leases() {
        List<LeaseRef> leases = new ArrayList<>(offsets.length);
        for (int i = 0; i < offsets.length; i++) {
            leases.add(new LeaseRef(offsets[i], leaseIndexes[i], ordinals[i]));
        }
        return leases;
    }
}
