/** The one description of a table and its types. Its queries lock no table. */
@NullMarked
package dev.penstock.replicator.postgres.catalog;

import org.jspecify.annotations.NullMarked;
