/** The replication slot and its stream. */
@NullMarked
package dev.penstock.replicator.postgres.slot;

import org.jspecify.annotations.NullMarked;
