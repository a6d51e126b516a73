package dev.penstock.expressions.formats;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The ready-made forms of a message, which docs/shape/transforms.md#formats describes. */
public enum Format implements MessageShape {
    NATIVE,
    ROW,
    CLOUDEVENTS,
    DEBEZIUM,
    DEBEZIUM_SCHEMA,
    /** Uses no versions of tables, as the format debezium of the release 0.2.0. */
    DEBEZIUM_LEGACY,
    SEQUIN;

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Format> named(String word) {
        return Arrays.stream(values()).filter(one -> one.word().equals(word)).findFirst();
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(Format::word).toList();
    }

    @Override
    public byte[] message(byte[] event, MessageContext context) {
        return switch (this) {
            case NATIVE -> event;
            case ROW -> BareRow.of(event);
            case CLOUDEVENTS -> CloudEvent.of(new NativeEvent(event)).around(event);
            case DEBEZIUM -> DebeziumEnvelope.of(new NativeEvent(event), context.version());
            case DEBEZIUM_SCHEMA -> DebeziumWithSchema.of(new NativeEvent(event), context.version());
            case DEBEZIUM_LEGACY -> DebeziumEnvelope.of(new NativeEvent(event), Optional.empty());
            case SEQUIN -> SequinEnvelope.of(event, context, stream -> Optional.empty(), ours -> {});
        };
    }
}
