package dev.penstock.client;

import java.util.List;

/**
 * Result of an ack, nack, release or extend.
 *
 * @param results one result for each receipt, in order
 * @param logIndex Raft index of the command; 0 if unknown
 */
public record Settled(List<ItemResult> results, long logIndex) {
    public Settled {
        results = List.copyOf(results);
    }

    public boolean allOk() {
        return results.stream().allMatch(ItemResult::ok);
    }
}
