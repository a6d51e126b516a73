package dev.penstock.base.config;

/** The optimisations of delivery that can be switched off. The leader's settings apply. */
public record DeliverySettings(
        @ConfigKey(
                key = "grants_with_appends",
                doc =
                        "Waiting receives get new events in [the same commit](../internals/decisions.md#grants-follow-the-append-that-they-are-for) that stores them, and small batches pause for this.",
                fallback = "true")
        boolean grantsWithAppends) {}
