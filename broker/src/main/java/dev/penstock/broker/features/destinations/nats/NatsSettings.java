package dev.penstock.broker.features.destinations.nats;

import dev.penstock.broker.features.destinations.queues.QueueOptions;
import dev.penstock.broker.features.destinations.queues.Routing;
import dev.penstock.broker.features.destinations.queues.Servers;
import java.util.Optional;

/** All that a publisher to NATS needs to know. Printing it shows no secret. */
record NatsSettings(
        String sink,
        Servers servers,
        Optional<String> token,
        Optional<String> seed,
        Optional<String> jwt,
        Routing routing,
        QueueOptions options) {

    @Override
    public String toString() {
        return servers.toString();
    }
}
