package dev.penstock.client;

import java.util.List;

/**
 * Result of a receive.
 *
 * @param ackResults one result for each receipt in {@link ReceiveOptions#acks}, in order
 * @param logIndex Raft index of the command; 0 if unknown
 * @param withheld number of messages that {@link ReceiveOptions#maxDeliveryCount} has kept out
 * @param lanes in an ordered group, a number for each message: those with the same number must be handled one after the other. Empty in
 *     other groups, and if the first message is a dead letter of an unordered group
 */
public record Received(
        List<Message> messages, List<ItemResult> ackResults, long logIndex, int withheld, List<Integer> lanes) {
    public Received {
        messages = List.copyOf(messages);
        ackResults = List.copyOf(ackResults);
        lanes = List.copyOf(lanes);
    }

    public List<String> receipts() {
        return messages.stream().map(Message::receipt).toList();
    }
}
