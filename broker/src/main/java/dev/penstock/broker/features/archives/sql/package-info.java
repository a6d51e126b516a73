/**
 * Writes SQL with which DuckDB reads a table from the files of an archive. {@code TableSearch} finds the files and the versions of the table,
 * and refuses what they cannot tell. {@code DuckSql} writes the text. Nothing here needs a cluster.
 */
@NullMarked
package dev.penstock.broker.features.archives.sql;

import org.jspecify.annotations.NullMarked;
