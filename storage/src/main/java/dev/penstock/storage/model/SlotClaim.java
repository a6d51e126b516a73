package dev.penstock.storage.model;

/** Whether a source may read a slot that could belong to another cluster. */
public enum SlotClaim implements Coded {
    /** Nothing is in question: the slot is the source's own, or the source has none yet. */
    NONE(0),
    /** A backup or a file has named the slot. The source must make sure that no other cluster uses it. */
    UNCHECKED(1),
    /** The source has seen that another cluster uses or used the slot. It waits for an operator, even if the slot is free. */
    CONTESTED(2),
    /** An operator has given the slot to the source, which takes it unless another cluster is reading it. */
    GRANTED(3);

    private final int code;

    SlotClaim(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
