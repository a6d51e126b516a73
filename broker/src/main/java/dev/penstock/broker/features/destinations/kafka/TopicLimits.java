package dev.penstock.broker.features.destinations.kafka;

import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;

/**
 * What a topic takes. The sink checks this before it sends, because a record that a broker refuses aborts its transaction.
 *
 * @param maxBytes the topic's {@code max.message.bytes}
 */
record TopicLimits(int maxBytes, boolean compacted) {

    /** For a topic whose configuration the user may not read. */
    static final TopicLimits UNKNOWN = new TopicLimits(Integer.MAX_VALUE, false);

    /** Kafka adds at most 61 bytes for the batch and 36 for the record. */
    private static final int RECORD_OVERHEAD_BYTES = 97;

    /** The lengths of a header's name and value take at most this much. */
    private static final int HEADER_OVERHEAD_BYTES = 6;

    /** Returns why the topic does not take the record. */
    Optional<String> refusalOf(ProducerRecord<byte[], byte[]> record) {
        long bytes = sizeOf(record);
        if (bytes > Math.min(maxBytes, ClientProperties.BUFFER_BYTES)) {
            String limit = maxBytes <= ClientProperties.BUFFER_BYTES
                    ? "max.message.bytes of the topic " + record.topic() + " is " + maxBytes
                    : "the sink writes at most " + ClientProperties.BUFFER_BYTES;
            return Optional.of("the record has " + bytes + " bytes, but " + limit);
        }
        if (compacted && record.key() == null) {
            return Optional.of("the record has no key, but the topic " + record.topic() + " is compacted");
        }
        return Optional.empty();
    }

    private static long sizeOf(ProducerRecord<byte[], byte[]> record) {
        long bytes = RECORD_OVERHEAD_BYTES;
        bytes += record.key() == null ? 0 : record.key().length;
        bytes += record.value() == null ? 0 : record.value().length;
        for (Header header : record.headers()) {
            bytes += HEADER_OVERHEAD_BYTES + header.key().length() + header.value().length;
        }
        return bytes;
    }
}
