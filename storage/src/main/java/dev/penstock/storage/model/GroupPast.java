package dev.penstock.storage.model;

/**
 * What a group remembers of the events that it has finished since its creation or last seek. A finished event has no row,
 * so it is taken as acknowledged if the present filter selects it. This says for which offsets that can be wrong.
 *
 * @param filterSince events below this offset may have been read with another filter
 * @param firstFailed the lowest offset that was discarded or became a dead letter
 * @param failedEnd the offset after the highest such one; 0 if there is none
 */
public record GroupPast(long filterSince, long firstFailed, long failedEnd) {

    /** Returns what is known of a group without a stored row, which may have changed at a lower feature level. */
    public static GroupPast unrecorded(GroupState group) {
        return new GroupPast(group.planVersion() > group.generation() ? group.readPosition() : 0, 0, 0);
    }

    public GroupPast withFilterSince(long offset) {
        return new GroupPast(offset, firstFailed, failedEnd);
    }

    public GroupPast withFailure(long offset) {
        return new GroupPast(
                filterSince, failedEnd == 0 ? offset : Math.min(firstFailed, offset), Math.max(failedEnd, offset + 1));
    }

    public boolean mayHaveFailed(long offset) {
        return offset >= firstFailed && offset < failedEnd;
    }
}
