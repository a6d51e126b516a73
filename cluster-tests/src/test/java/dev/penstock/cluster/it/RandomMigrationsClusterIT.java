package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random migrations between random writes, while readers lag and leaders die. {@code -Dseeds=3,4,5} chooses other histories. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class RandomMigrationsClusterIT {

    private static final int STEPS_PER_PHASE = 3;

    private final List<MigratedSchema> schemas = new ArrayList<>();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldHideEverySecretAndKeepTheCopiesEqual(InProcessCluster cluster) throws Exception {
        cluster.addSource();
        TestPostgres postgres = cluster.postgres();
        PenstockClient client = cluster.client();
        for (String seed : System.getProperty("seeds", "1,2").split(",", -1)) {
            MigratedSchema schema = new MigratedSchema(Long.parseLong(seed), cluster);
            schema.create();
            schemas.add(schema);
        }

        migrate();

        client.sources().pause(cluster.stream());
        migrate();
        client.sources().resume(cluster.stream());
        migrateWithoutTheLeader(cluster);

        schemas.forEach(MigratedSchema::pauseCopies);
        migrate();
        schemas.forEach(MigratedSchema::resumeCopies);
        migrateWithoutTheLeader(cluster);
        schemas.forEach(schema -> schema.consume("eager"));
        schemas.get(0).step();

        String written = postgres.query("select pg_current_wal_lsn()").get(0);
        await("the last change in the log")
                .atMost(MigratedSchema.TIMEOUT)
                .until(() -> postgres.query("select confirmed_flush_lsn >= '" + written + "' from pg_replication_slots")
                        .equals(List.of("t")));
        long end = cluster.logEnd();
        assertThat(schemas).allSatisfy(schema -> schema.verify(end));
    }

    private void migrateWithoutTheLeader(InProcessCluster cluster) throws Exception {
        cluster.crashLeader(() -> {});
        migrate();
    }

    private void migrate() throws SQLException {
        for (int step = 0; step < STEPS_PER_PHASE; step++) {
            for (MigratedSchema schema : schemas) {
                schema.step();
            }
            schemas.forEach(schema -> schema.consume("eager"));
        }
    }
}
