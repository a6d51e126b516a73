package dev.penstock.broker.protocols.sequin;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.expressions.formats.MessageContext;
import dev.penstock.expressions.formats.SequinEnvelope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Writes the messages of one response of Sequin's pull API. One thread. */
final class SequinMessage {

    private final String group;
    private final Function<String, Optional<String>> hostOf;
    private final Map<String, Optional<String>> hosts = new HashMap<>();

    SequinMessage(String group, Function<String, Optional<String>> hostOf) {
        this.group = group;
        this.hostOf = hostOf;
    }

    void addTo(List<byte[]> body, DeliveredMessage delivery) {
        RenderedEvent event = delivery.event();
        if (event.isShaped()) {
            // As with a transform of Sequin, the result takes the place of the whole message.
            body.add(event.body());
            return;
        }
        MessageContext context = new MessageContext(group, event.epoch());
        body.add(SequinEnvelope.of(event.json(), context, stream -> hosts.computeIfAbsent(stream, hostOf), ours -> {
            ours.put("delivery_count", delivery.deliveryCount());
            if (delivery.isReplay()) {
                ours.put("replay", true);
            }
        }));
    }
}
