package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.model.GroupState;

/** The number of messages whose own delay is not over, in a queue where each may have another. One thread at a time. */
final class DelayedMessageCount {

    /** No message before this offset is delayed any more, so a backlog is read only once. */
    private long dueUntil;

    /** The delay of the queue for which that holds. */
    private long queueDelayMillis;

    DelayedMessageCount copy() {
        DelayedMessageCount copy = new DelayedMessageCount();
        copy.dueUntil = dueUntil;
        copy.queueDelayMillis = queueDelayMillis;
        return copy;
    }

    /**
     * Estimated from the share among those that there was time for, if not for all.
     *
     * @param young offset of the first message that is young enough
     */
    long of(WantedEvents.Log log, GroupState group, GroupFilter filter, long young, long nowMillis) {
        if (queueDelayMillis != group.config().delayMillis()) {
            queueDelayMillis = group.config().delayMillis();
            dueUntil = 0;
        }
        long start = Math.max(young, dueUntil);
        long end = log.stream().end();
        long delayed = 0;
        long at = start;
        while (at < end) {
            LogBatch batch = log.at(at).orElse(null);
            if (batch == null) {
                return delayed;
            }
            boolean[] wanted = filter.subjects(batch);
            for (; at < batch.endOffset(); at++) {
                int i = Math.toIntExact(at - batch.baseOffset());
                if (filter.matches(wanted, batch, i)
                        && filter.dueMillis(log.view(), batch, i, queueDelayMillis) > nowMillis) {
                    delayed++;
                }
            }
            if (delayed == 0) {
                dueUntil = at;
            }
            if (log.isTimeOver().getAsBoolean()) {
                return Math.round((double) delayed / (at - start) * (end - start));
            }
        }
        return delayed;
    }
}
