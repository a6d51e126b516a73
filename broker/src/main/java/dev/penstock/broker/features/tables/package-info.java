/**
 * Shows the tables of a stream. Their history comes from the versions in the log, so every node has it. The types of rows come from
 * the catalog of the source, because users generate them right after a migration, which the log may not have yet.
 */
@NullMarked
package dev.penstock.broker.features.tables;

import org.jspecify.annotations.NullMarked;
