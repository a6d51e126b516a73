/** What backfills, documents and migrations have in common for the stream beside which they run. */
@NullMarked
package dev.penstock.replicator.tasks;

import org.jspecify.annotations.NullMarked;
