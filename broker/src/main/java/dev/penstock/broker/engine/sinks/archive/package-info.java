/**
 * Writes the archive of a stream, on the thread of its sink. {@code FileBuilder} renders the log into the files of one range, and {@code Archiver}
 * takes these to the target in an order that any later leader can continue.
 */
@NullMarked
package dev.penstock.broker.engine.sinks.archive;

import org.jspecify.annotations.NullMarked;
