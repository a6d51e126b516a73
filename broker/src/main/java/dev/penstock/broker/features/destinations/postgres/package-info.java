/** The type of sink that writes to Postgres. */
@NullMarked
package dev.penstock.broker.features.destinations.postgres;

import org.jspecify.annotations.NullMarked;
