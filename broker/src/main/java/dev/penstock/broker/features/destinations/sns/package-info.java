/** The sink that publishes to a topic of Amazon SNS. */
@NullMarked
package dev.penstock.broker.features.destinations.sns;

import org.jspecify.annotations.NullMarked;
