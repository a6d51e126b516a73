/** What a publication sends, and the statements that create or change it. */
@NullMarked
package dev.penstock.replicator.postgres.publication;

import org.jspecify.annotations.NullMarked;
