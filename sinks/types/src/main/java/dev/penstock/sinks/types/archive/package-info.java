/**
 * The settings of the sink that archives a stream, and the way to its directory or bucket. It gets no batches, because its files need more of
 * the log than the JSON of the events: the broker's {@code Archiver} writes them.
 */
@NullMarked
package dev.penstock.sinks.types.archive;

import org.jspecify.annotations.NullMarked;
