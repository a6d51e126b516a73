/** Facts about a database for the doctor, the lists of tables and the checks of definitions. */
@NullMarked
package dev.penstock.replicator.postgres.inspection;

import org.jspecify.annotations.NullMarked;
