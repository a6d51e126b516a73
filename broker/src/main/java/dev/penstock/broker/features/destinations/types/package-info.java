/** The types of sinks that users can create. Each is one class that turns its settings into a destination. */
@NullMarked
package dev.penstock.broker.features.destinations.types;

import org.jspecify.annotations.NullMarked;
