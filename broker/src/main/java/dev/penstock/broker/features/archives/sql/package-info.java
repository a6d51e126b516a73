/**
 * Writes SQL with which DuckDB reads a table from the files of an archive. {@code TableNames} says which tables a name means, {@code RowRules}
 * lists when events tell the rows of a table, and {@code Beginning} finds the backfill from which they do. {@code TableSearch} reads what these
 * need from the archive, and {@code DuckSql} writes the text. Nothing here needs a cluster.
 */
@NullMarked
package dev.penstock.broker.features.archives.sql;

import org.jspecify.annotations.NullMarked;
