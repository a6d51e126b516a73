/** Re-selects the unchanged TOAST values that Postgres leaves out of an update. It begins in {@link UnchangedToastFetcher}. */
@NullMarked
package dev.penstock.replicator.toast;

import org.jspecify.annotations.NullMarked;
