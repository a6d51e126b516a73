package dev.penstock.broker.engine.delivery;

/**
 * What has become of the messages of one group, or of all.
 *
 * @param delivered all deliveries, including the repeated ones
 * @param dead messages that became dead letters
 * @param latencies of the acknowledged messages that this leader had delivered; nobody changes it
 */
public record MessageCounts(long delivered, long acknowledged, long redelivered, long dead, Latencies latencies) {

    public static final MessageCounts NONE = new MessageCounts(0, 0, 0, 0, new Latencies());

    public MessageCounts plus(MessageCounts other) {
        return plus(1, other);
    }

    public MessageCounts since(MessageCounts earlier) {
        return plus(-1, earlier);
    }

    private MessageCounts plus(int factor, MessageCounts other) {
        return new MessageCounts(
                delivered + factor * other.delivered,
                acknowledged + factor * other.acknowledged,
                redelivered + factor * other.redelivered,
                dead + factor * other.dead,
                latencies.plus(factor, other.latencies));
    }
}
