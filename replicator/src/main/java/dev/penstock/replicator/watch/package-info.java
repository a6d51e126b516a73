/** Checks that run beside the stream: of the slot, the publication, the catalog, and the progress of the walsender. */
@NullMarked
package dev.penstock.replicator.watch;

import org.jspecify.annotations.NullMarked;
