/**
 * The sink that writes to a Postgres. {@code PostgresSink} turns the events of a batch into {@code Change}s, {@code Plan}
 * gathers these into sets, and {@code ChangeWriter} writes them in the transaction that also stores the {@code Position}.
 *
 * <p>Migrations are apart from this path. {@code Routes} says where the rows of a table's version go, and makes the destination follow that
 * version first. For a copy that the sink has created, {@code MigrationPlanner} turns the stored {@code CopyState}, the catalog and the version
 * into statements, which {@code CopyMigration} runs. {@code NamedTargets} serves all other tables, and {@code Rounding} guards their values.
 */
@NullMarked
package dev.penstock.broker.features.destinations.postgres;

import org.jspecify.annotations.NullMarked;
