/**
 * Versions of tables. They have two origins:
 *
 * <ul>
 *   <li>The stream announces a table before its first row, and again after each alteration. That is exact in time, but has only names and
 *       types. {@code AttributeMatch} finds these columns in the catalog, which can be several migrations ahead.
 *   <li>The catalog is read at intervals, because the stream says nothing while no row is written. That is exact in content. A marker in
 *       the WAL tells when the stream has passed it, and gives its schema events a transaction.
 * </ul>
 *
 * <p>Both are a {@code Sighting}, of which {@code NextVersion} and {@code ColumnIdentities} make the next version. A schema event and its
 * version are stored by one command, so the next leader compares with exactly what readers have been told. Only {@code TableVersions} does IO.
 */
@NullMarked
package dev.penstock.replicator.versions;

import org.jspecify.annotations.NullMarked;
