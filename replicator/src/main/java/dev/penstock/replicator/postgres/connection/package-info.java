/** Connections to the database of a source, and what their errors mean. */
@NullMarked
package dev.penstock.replicator.postgres.connection;

import org.jspecify.annotations.NullMarked;
