package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.events.ResponseForm;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.GrantPlan;
import dev.penstock.broker.engine.planning.GrantPlanner;
import dev.penstock.broker.engine.planning.GrantPlanner.Retries;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.ReceiveAttempt;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * @param max 1 to {@link #MAX_MESSAGES}, or to {@link #MAX_COMPACT_MESSAGES}
 * @param waitMillis how long to wait for the first message
 * @param visibilityMillis length of the leases; empty = the group's default
 * @param maxBytes limit of event bytes in the response; one event always fits
 * @param waitsAtLimit whether it waits while the group is at its in-flight limit; else it is refused
 * @param attempt repeated within five minutes, it gets the messages that it still leases with the same receipts, unless one of these was
 *     used
 * @param gate for a receiver with a budget of its own
 * @param followerIndex Raft index up to which the node that forwards the request reads events itself, or 0. Messages may
 *     then come without the JSON of their event
 * @param onePerKey whether an ordered group puts at most one message of each key into the response
 */
public record ReceiveRequest(
        String group,
        int max,
        long waitMillis,
        OptionalLong visibilityMillis,
        long maxBytes,
        boolean waitsAtLimit,
        Optional<Attempt> attempt,
        Optional<ReadGate> gate,
        long followerIndex,
        ResponseForm form,
        Retries retries,
        boolean onePerKey) {

    public static final int MAX_MESSAGES = 1_000;

    /** In {@link ResponseForm#COMPACT_2} one receive can stand for a full pipeline, whose receives would block each other in an ordered group. */
    public static final int MAX_COMPACT_MESSAGES = 4_000;

    /** Longest visibility timeout of a request or a group, as in SQS, and longest delay of a group or a nack. */
    public static final long MAX_VISIBILITY_MILLIS = 12 * 3_600_000L;

    /** A transform makes at most 32 KiB more than four times an event. So each of these limits uses half of a response. */
    private static final int MAX_UNRELEASABLE_MESSAGES = 50;

    private static final long MAX_UNRELEASABLE_BYTES = ResponseMemory.MAX_EVENT_BYTES / 8;

    /** A request without a gate. */
    public ReceiveRequest(
            String group,
            int max,
            long waitMillis,
            OptionalLong visibilityMillis,
            long maxBytes,
            boolean waitsAtLimit,
            Optional<Attempt> attempt) {
        this(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                Optional.empty(),
                0,
                ResponseForm.PLAIN,
                Retries.ANY,
                false);
    }

    /** A request that is refused at the in-flight limit, and cannot be repeated. */
    public ReceiveRequest(String group, int max, long waitMillis, OptionalLong visibilityMillis, long maxBytes) {
        this(group, max, waitMillis, visibilityMillis, maxBytes, false, Optional.empty());
    }

    public ReceiveRequest withAttempt(Attempt own) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                Optional.of(own),
                gate,
                followerIndex,
                form,
                retries,
                onePerKey);
    }

    public ReceiveRequest withGate(ReadGate own) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                Optional.of(own),
                followerIndex,
                form,
                retries,
                onePerKey);
    }

    public ReceiveRequest withFollowerIndex(long index) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                gate,
                index,
                form,
                retries,
                onePerKey);
    }

    public ReceiveRequest in(ResponseForm wanted) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                gate,
                followerIndex,
                wanted,
                retries,
                onePerKey);
    }

    public ReceiveRequest withOnePerKey(boolean wanted) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                gate,
                followerIndex,
                form,
                retries,
                wanted);
    }

    /** Limits the messages that have a failed delivery. */
    public ReceiveRequest withMaxRetries(int most) {
        return with(new Retries(most, false));
    }

    /** A consumer that was told of a withheld last delivery comes for it with a receive of one message. */
    public ReceiveRequest forWithheld() {
        return max == 1 ? with(new Retries(1, true)) : this;
    }

    private ReceiveRequest with(Retries wanted) {
        return new ReceiveRequest(
                group,
                max,
                waitMillis,
                visibilityMillis,
                maxBytes,
                waitsAtLimit,
                attempt,
                gate,
                followerIndex,
                form,
                wanted,
                onePerKey);
    }

    /** The request's visibility timeout, else the group's. */
    long visibilityMillis(GroupState of) {
        return visibilityMillis.orElse(of.config().visibilityMillis());
    }

    /** Plans the next grant. Where a surplus could not be released, it is so small that a transform leaves none. */
    GrantPlan planWith(GrantPlanner grants, GroupState of) {
        return !canReleaseSurplus(of) && hasTransform(of)
                ? grants.next(
                        Math.min(max, MAX_UNRELEASABLE_MESSAGES),
                        Math.min(maxBytes, MAX_UNRELEASABLE_BYTES),
                        retries,
                        onePerKey)
                : grants.next(max, maxBytes, retries, onePerKey);
    }

    /** Returns the size at which the messages of a grant are cut off, because the plan knows only their stored size. */
    long maxTransformedBytes(GroupState of) {
        return canReleaseSurplus(of) && hasTransform(of)
                ? Math.max(maxBytes, ResponseMemory.MAX_EVENT_BYTES)
                : Long.MAX_VALUE;
    }

    /** Without a lease the delivery counts at once. */
    private boolean canReleaseSurplus(GroupState of) {
        return visibilityMillis(of) > 0;
    }

    private static boolean hasTransform(GroupState group) {
        return group.config().settings().get(GroupConfig.TRANSFORM_TAG).length > 0;
    }

    /** The attempt under which the messages are remembered; empty without a name, or without leases to repeat. */
    Optional<ReceiveAttempt> attemptIn(GroupState of) {
        return visibilityMillis(of) > 0 ? attempt.map(own -> digest(own.id())) : Optional.empty();
    }

    private ReceiveAttempt digest(String name) {
        byte[] text = ("receive\0" + group + '\0' + name).getBytes(StandardCharsets.UTF_8);
        ByteBuffer digest = ByteBuffer.wrap(Digests.sha256().digest(text));
        return new ReceiveAttempt(digest.getLong(), digest.getLong());
    }
}
