package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.GroupState;
import java.util.List;

/** Decides which receives a group can expect, so that the {@link Prefetcher} leases messages for them. */
interface PrefetchPolicy {

    /** Expects no receive, which switches prefetching off. */
    PrefetchPolicy NEVER = (group, served, acknowledged, nowNanos) -> List.of();

    /**
     * @param served the receives that get messages in this round
     * @param acknowledged the messages that requests without a receive acknowledge in this round
     */
    List<ReceiveRequest> expected(GroupState group, List<ReceiveRequest> served, int acknowledged, long nowNanos);

    /** Reports that the expected receives cannot be served or did not come. None is to be expected before this time. */
    default void pauseUntil(long nanos) {}
}
