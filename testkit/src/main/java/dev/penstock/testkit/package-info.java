/**
 * What the tests of all modules share. {@link dev.penstock.testkit.TestPostgres} starts Postgres, {@link dev.penstock.testkit.FreePorts}
 * hands out ports, and {@link dev.penstock.testkit.OnSharedCluster} gives a class its cluster. {@link dev.penstock.testkit.Admission}
 * decides which classes run at the same time, {@link dev.penstock.testkit.TestPlan} which of them a run of the CI has, and
 * {@link dev.penstock.testkit.RunReport} judges that run.
 */
@NullMarked
package dev.penstock.testkit;

import org.jspecify.annotations.NullMarked;
