package dev.penstock.client;

import java.util.List;

/**
 * Result of a receive.
 *
 * @param ackResults one result for each receipt in {@link ReceiveOptions#acks}, in order
 * @param logIndex Raft index of the command; 0 if unknown
 * @param withheld number of messages that {@link ReceiveOptions#maxDeliveryCount} has kept out
 */
public record Received(List<Message> messages, List<ItemResult> ackResults, long logIndex, int withheld) {
    public Received {
        messages = List.copyOf(messages);
        ackResults = List.copyOf(ackResults);
    }

    public Received(List<Message> messages, List<ItemResult> ackResults, long logIndex) {
        this(messages, ackResults, logIndex, 0);
    }

    public List<String> receipts() {
        return messages.stream().map(Message::receipt).toList();
    }
}
