/**
 * The Postgres side: slot, pgoutput, rendering, batches, backfill. It knows nothing of Raft, RocksDB or HTTP, and uses only the settings
 * of the module {@code base}.
 */
@NullMarked
package dev.penstock.replicator;

import org.jspecify.annotations.NullMarked;
