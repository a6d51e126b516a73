/**
 * Reads the log for a sink, and stores how far the sink has come. The classes here wait for the store, so they run on the readers' threads.
 *
 * <p>{@code SinkReader} turns a {@code ReadPlan} into one {@code ReadResult} after the other. {@code LogScan} selects the events and finds the ends
 * of their transactions, and {@code RedriveScan} decides which redriven dead letters may still be written. {@code CheckpointCommands} stores
 * the position as the read position of the sink's group.
 */
@NullMarked
package dev.penstock.broker.engine.sinks.log;

import org.jspecify.annotations.NullMarked;
