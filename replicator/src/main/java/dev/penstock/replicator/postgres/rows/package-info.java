/** Reads the rows of tables, for backfills, comparisons and large values. */
@NullMarked
package dev.penstock.replicator.postgres.rows;

import org.jspecify.annotations.NullMarked;
