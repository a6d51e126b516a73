/**
 * Counts rates, and keeps an hour of their history.
 *
 * <p>{@code Activities} counts each group's messages in the leader's memory. Every five seconds, on the thread
 * {@code penstock-history}, {@code Sampler} turns these counts, those of {@code TableEvents} and the summary of
 * {@code GroupCatalog} into a {@code Sample} of the {@code History}. The other nodes fetch it ({@code HistoryCopy}).
 * Nothing of this is in the Raft log.
 */
@NullMarked
package dev.penstock.broker.features.groups.stats;

import org.jspecify.annotations.NullMarked;
