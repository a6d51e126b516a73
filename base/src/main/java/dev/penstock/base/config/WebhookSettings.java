package dev.penstock.base.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Settings for requests to the endpoints of webhooks. */
public record WebhookSettings(
        @ConfigKey(
                key = "allowed_networks",
                doc =
                        "Private networks to which webhooks and sinks may connect, such as `10.1.2.0/24`. Without it these, and the"
                                + " node itself, are refused.")
        List<String> allowedNetworks,

        @ConfigKey(key = "ca_file", doc = "Further authorities for endpoints, PEM, besides those of Java.")
        Optional<Path> authoritiesFile,

        @ConfigKey(
                key = "proxy",
                doc =
                        "[Proxy](../deliver/webhooks.md#proxy) for the webhooks that name none, such as `http://proxy:3128`. The URL may"
                                + " have a user and a password.",
                inlineSecret = true)
        Optional<Secret> proxy,

        @ConfigKey(
                key = "disable_after",
                doc = "Disables a webhook or sink whose destination has failed for this long without a success.",
                fallback = "5d",
                atLeast = "1m",
                atMost = "365d")
        long disableAfterMillis) {

    public WebhookSettings {
        allowedNetworks = List.copyOf(allowedNetworks);
    }
}
