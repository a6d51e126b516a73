/** Retention of streams, and trials of filters on their events. */
@NullMarked
package dev.penstock.broker.features.streams;

import org.jspecify.annotations.NullMarked;
