/** The type of sink that sends signed requests to an HTTP endpoint. */
@NullMarked
package dev.penstock.broker.features.destinations.webhook;

import org.jspecify.annotations.NullMarked;
