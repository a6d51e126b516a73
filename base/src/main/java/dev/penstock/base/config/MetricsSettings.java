package dev.penstock.base.config;

/**
 * Access to {@code /metrics}.
 *
 * @param isPublic true if no key is needed
 */
public record MetricsSettings(
        @ConfigKey(
                key = "public",
                doc = "Needs no API key. Otherwise it needs the scope `monitor`.",
                fallback = "false")
        boolean isPublic) {}
