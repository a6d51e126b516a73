/**
 * Receives, acknowledges, extends and releases messages, for every protocol.
 *
 * <p>One thread owns all waiting receives. Other threads put a {@code DeliveryEvent} into the inbox of
 * {@code ReceiveService}, whose thread calls {@code DeliveryEngine.step(event, now)} and performs each
 * {@code DeliveryEffect} that it returns. The outcome of an effect comes back as another event. The simulators call the
 * same {@code turn} as that thread. Each group is in one {@code Phase}, which also has the table of transitions.
 *
 * <p>A receive with an {@code Attempt} can be repeated. {@code ReceiveAttempts} ends its earlier try if that still waits, and the next round
 * of its group gives it what the earlier tries have leased.
 *
 * <p>While a group has exhausted messages, its receives get no empty response. {@code DeadLetterTask} stores these,
 * which wakes the group.
 *
 * <p>{@code AppendGrants} is an optimisation beside the engine, and can be switched off ({@code DeliveryPolicies}).
 *
 * <p>Ack, nack, release and extend: handler → {@code GroupService} → {@code MessageDelivery} → {@code Acknowledgements}
 * → {@code Proposer} → {@code AcknowledgeHandler}, one result per item. {@code DeadLetterLookup} finds messages that
 * have become dead letters. Acks that come with a receive, or for a busy group, go to the log in the entry of the
 * group's next grants ({@code HeldCommands}, {@code Linger}).
 */
@NullMarked
package dev.penstock.broker.engine.delivery;

import org.jspecify.annotations.NullMarked;
