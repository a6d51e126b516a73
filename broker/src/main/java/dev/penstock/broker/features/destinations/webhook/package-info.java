/** Webhooks: consumer groups whose messages Penstock itself sends to HTTP endpoints. */
@NullMarked
package dev.penstock.broker.features.destinations.webhook;

import org.jspecify.annotations.NullMarked;
