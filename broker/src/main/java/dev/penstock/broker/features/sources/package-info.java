/**
 * The databases that the cluster reads, and the changes that operators make to them.
 *
 * <p>The log lists the sources beside those of the nodes' configuration ({@code SourceService},
 * {@code ClusterSources}). On the leader, {@code SourceReaders} gives each one that is not paused a {@code Replicator}
 * of its own, and restarts only those that an operator changed.
 */
@NullMarked
package dev.penstock.broker.features.sources;

import org.jspecify.annotations.NullMarked;
