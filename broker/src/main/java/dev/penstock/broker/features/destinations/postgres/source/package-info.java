/**
 * What a Postgres sink asks the database that its events come from.
 */
@NullMarked
package dev.penstock.broker.features.destinations.postgres.source;

import org.jspecify.annotations.NullMarked;
