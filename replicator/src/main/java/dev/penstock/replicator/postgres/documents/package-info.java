/** The queries that join tables to documents. */
@NullMarked
package dev.penstock.replicator.postgres.documents;

import org.jspecify.annotations.NullMarked;
