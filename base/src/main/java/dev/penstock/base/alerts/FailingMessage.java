package dev.penstock.base.alerts;

import dev.penstock.storage.model.Failure;

/**
 * A message that keeps failing.
 *
 * @param event its action, table and offset in words, and as foreign text its row's key as the group gets it
 * @param offset as the commands take it
 * @param error the last one that was reported, or empty. It is foreign text.
 * @param hasExpired whether one of its leases has run out
 */
public record FailingMessage(
        Failure event, String offset, boolean isTruncate, int failures, String error, boolean hasExpired) {}
