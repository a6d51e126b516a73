/**
 * The sink that writes to a Postgres. {@code PostgresSink} turns the events of a batch into {@code Change}s, {@code Plan}
 * gathers these into sets, and {@code ChangeWriter} writes them in the transaction that also stores the {@code Position}.
 */
@NullMarked
package dev.penstock.broker.features.destinations.postgres;

import org.jspecify.annotations.NullMarked;
