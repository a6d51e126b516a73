/**
 * Sinks are consumer groups whose messages the leader sends to a destination. See docs/internals/writing-a-sink.md.
 *
 * <p>For sinks the leader receives too. {@code SinkTask} has a {@code SinkRunner} for each, which carries out the
 * effects of a {@code Dispatcher}. The dispatcher does no IO. It leases messages from {@code MessageDelivery} within
 * {@code PushMemory}, the one budget of all sinks, and sends as many batches at a time as its {@code Pace} allows. It
 * turns each {@code Outcome} into an acknowledgement, a retry or a release, and disables a sink that fails for too long
 * ({@code Health}). {@code RetryService} ends the delays of failed messages. Leases are the only state, so the next
 * leader continues. Sinks read and edit JSON in place, and ask {@code BatchMemory} before they read large values that
 * an event lacks.
 */
@NullMarked
package dev.penstock.broker.engine.sinks;

import org.jspecify.annotations.NullMarked;
