package dev.penstock.storage.model;

import java.util.Optional;

/**
 * The endpoint that a command gives to a group.
 *
 * @param revision the revision that the webhook must have for a change; a creation ignores it
 * @param transport empty to leave the transport as it is
 */
public record WebhookPart(long revision, Webhook webhook, Optional<WebhookTransport> transport) {}
