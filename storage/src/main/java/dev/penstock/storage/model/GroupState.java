package dev.penstock.storage.model;

/**
 * Consumer group as applied.
 *
 * @param generation Raft index of the group's creation or last seek; fences receipts
 * @param planVersion Raft index of the last change of filter, mode, further settings or pause; fences plans
 * @param readPosition every offset below it was evaluated: granted, settled or filtered out; offsets in [low watermark,
 *     read position) are settled unless an unsettled row or a blocked key covers them
 * @param leased messages under a lease
 * @param delayed messages released or sent with a delay that is not over
 * @param ready released or expired messages that wait for their next delivery
 * @param blocked blocked keys, ordered groups only
 * @param createdWallMillis wall-clock time of creation, for people
 * @param paused true if nothing is granted
 * @param changedWallMillis wall-clock time of an operator's last change, for people
 * @param losses messages that retention removed since its creation
 * @param exhausted messages with exhausted deliveries that are not stored as dead letters yet
 * @param redriven redriven and replayed messages among the unsettled ones
 * @param deadLetters number of kept dead letters, see {@link DeadLetter}
 * @param followsTables true if it was created at {@link Feature#FOLLOWED_TABLES} or later. An upgrade must not give the others further rows.
 * @param ordersMoves true if it orders by the rules of {@link Feature#ORDERED_MOVES}
 * @param givesUpTruncates true if it was created as an ordered group at {@link Feature#GIVEN_UP_TRUNCATES} or later. The others retry for ever.
 */
public record GroupState(
        int id,
        String name,
        int streamId,
        long generation,
        long planVersion,
        long startOffset,
        long readPosition,
        long leased,
        long delayed,
        long ready,
        long blocked,
        long createdWallMillis,
        GroupConfig config,
        StartPosition requestedStart,
        boolean paused,
        long changedWallMillis,
        Losses losses,
        long exhausted,
        long redriven,
        long deadLetters,
        boolean followsTables,
        boolean ordersMoves,
        boolean givesUpTruncates) {

    public static GroupState created(
            int id,
            String name,
            int streamId,
            long logIndex,
            long startOffset,
            GroupConfig config,
            StartPosition requestedStart,
            long wallMillis) {
        return new GroupState(
                id,
                name,
                streamId,
                logIndex,
                logIndex,
                startOffset,
                startOffset,
                0,
                0,
                0,
                0,
                wallMillis,
                config,
                requestedStart,
                false,
                wallMillis,
                Losses.NONE,
                0,
                0,
                0,
                false,
                false,
                false);
    }

    public long unsettledRows() {
        return leased + delayed + ready + exhausted;
    }
}
