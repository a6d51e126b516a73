package dev.penstock.broker.cli;

import dev.penstock.client.GroupUpdate;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the settings of a group that can be changed, without its filter. */
final class GroupOptions {

    @Option(
            names = "--visibility-timeout",
            paramLabel = "DURATION",
            description = "Time for which a received message is leased. Default of a new group: 30s.")
    private @Nullable Duration visibilityTimeout;

    @Mixin
    private final DeliveryOptions delivery = new DeliveryOptions();

    /** The settings that were given. */
    GroupUpdate update() {
        GroupUpdate update = GroupUpdate.none();
        return delivery.addTo(visibilityTimeout == null ? update : update.visibleAfter(visibilityTimeout));
    }
}
