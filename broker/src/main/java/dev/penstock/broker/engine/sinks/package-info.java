/**
 * Sinks are consumer groups whose messages the leader sends to a destination. See docs/internals/writing-a-sink.md.
 *
 * <p>{@code SinkTask} has a {@code SinkRunner} for each. A runner carries out the effects of a core that does no IO, and there are two kinds.
 *
 * <ul>
 *   <li>A sink follows the log. Its {@code LogSinkStateMachine} has the next batch read while the {@code SinkThread} writes one. After a failure
 *       it ends the {@code Run}, and begins another at the first event that is not confirmed. {@code Progress} decides when the position is
 *       stored, and {@code Hold} what becomes of a refused event. The position is the only state, so the next leader goes on at once.
 *   <li>A webhook leases its events, because they fail one by one. Its {@code WebhookDispatcher} receives them from {@code MessageDelivery},
 *       sends as many batches at a time as its {@code Diagnosis} allows, and turns each {@code Outcome} into an acknowledgement, a retry or a
 *       release. A request begins only within the {@code LeaderLease}, so the next leader can release the {@code InheritedLeases} after a second.
 * </ul>
 *
 * <p>Both take their memory from {@code PushMemory}, the one budget of all sinks, and disable a sink that fails for too long ({@code Health}).
 */
@NullMarked
package dev.penstock.broker.engine.sinks;

import org.jspecify.annotations.NullMarked;
