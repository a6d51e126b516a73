/**
 * Sends messages to queues, through the source's database.
 *
 * <ol>
 *   <li>{@code SendMessage} checks it and makes the envelope; {@code SendService} finds the queue's group and notes
 *       where the stream ends.
 *   <li>{@code PostgresMessageWriter}, behind the port {@code MessageWriter}, hands the batch to {@code MessageEmitter}
 *       ({@code replicator.emit}), which writes it and the other batches that wait with one {@code select}, on a
 *       connection of its own. The response depends on Postgres' commit.
 *   <li>The transaction comes back through the replication slot. {@code QueueMessage} ({@code replicator.envelope})
 *       puts group, delay and deduplication into the index; {@code Deduplication} marks duplicates when the batch is
 *       applied. {@code LogArrivals} sees the transaction's id and releases the response, for which
 *       {@code RepeatedMessages} finds the first message of a duplicate.
 *   <li>{@code ReceivedMessage} (SQS) opens the envelope with the replicator's parser, {@code MessageEnvelope}
 *       (docs/internals/decisions.md#messages-to-queues-travel-through-postgres).
 * </ol>
 */
@NullMarked
package dev.penstock.broker.protocols.sqs.send;

import org.jspecify.annotations.NullMarked;
