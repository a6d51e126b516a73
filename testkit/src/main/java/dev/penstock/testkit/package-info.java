/**
 * What the tests of all modules share. {@link dev.penstock.testkit.TestPostgres} starts Postgres, {@link dev.penstock.testkit.FreePorts}
 * hands out ports, and {@link dev.penstock.testkit.OnSharedCluster} gives a class its cluster. {@link dev.penstock.testkit.Admission}
 * decides which classes run at the same time, and {@link dev.penstock.testkit.RunReport} judges a run of the CI.
 */
@NullMarked
package dev.penstock.testkit;

import org.jspecify.annotations.NullMarked;
