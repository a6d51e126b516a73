/** The type of sink that writes to Kafka. */
@NullMarked
package dev.penstock.broker.features.destinations.kafka;

import org.jspecify.annotations.NullMarked;
