/** The sink that writes events to Kafka. Its settings load no class of Kafka's client, so that is loaded only when it is used. */
@NullMarked
package dev.penstock.broker.features.destinations.kafka;

import org.jspecify.annotations.NullMarked;
