/** The sink that publishes to NATS JetStream. */
@NullMarked
package dev.penstock.broker.features.destinations.nats;

import org.jspecify.annotations.NullMarked;
