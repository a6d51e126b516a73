/**
 * The settings of a Postgres sink, its connection to the destination, and the meaning of the errors there.
 */
@NullMarked
package dev.penstock.broker.features.destinations.postgres.connection;

import org.jspecify.annotations.NullMarked;
