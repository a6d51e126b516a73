/** The source's database through PgJDBC. Only this package and those below it know the driver. */
@NullMarked
package dev.penstock.replicator.postgres;

import org.jspecify.annotations.NullMarked;
