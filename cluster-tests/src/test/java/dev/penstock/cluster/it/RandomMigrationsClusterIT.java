package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random migrations between random writes, while readers lag and leaders die. {@code -Dseeds=3,4,5} chooses other histories. */
@Tag("slow")
@OnOwnCluster
class RandomMigrationsClusterIT {

    private static final int STEPS_PER_PHASE = 3;

    private final List<MigratedSchema> schemas = new ArrayList<>();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldHideEverySecretAndKeepTheCopiesEqual(TestPostgres postgres, ClusterRig rig) throws Exception {
        PenstockClient client = new PenstockClient(
                rig.nodes().stream().map(node -> URI.create(node.url())).toList(),
                rig.plan().key().token(),
                ClientOptions.defaults().withRetryFor(MigratedSchema.TIMEOUT));
        for (String seed : System.getProperty("seeds", "1,2").split(",", -1)) {
            MigratedSchema schema = new MigratedSchema(Long.parseLong(seed), postgres, client);
            schema.create(rig);
            schemas.add(schema);
        }

        migrate();

        client.sources().pause(ClusterRig.STREAM);
        migrate();
        client.sources().resume(ClusterRig.STREAM);
        migrateWithoutTheLeader(rig);

        schemas.forEach(MigratedSchema::pauseCopies);
        migrate();
        schemas.forEach(MigratedSchema::resumeCopies);
        migrateWithoutTheLeader(rig);
        schemas.forEach(schema -> schema.consume("eager"));
        schemas.get(0).step();

        String written = postgres.query("select pg_current_wal_lsn()").get(0);
        await("the last change in the log")
                .atMost(MigratedSchema.TIMEOUT)
                .until(() -> postgres.query("select confirmed_flush_lsn >= '" + written + "' from pg_replication_slots")
                        .equals(List.of("t")));
        long end = rig.logEnd();
        assertThat(schemas).allSatisfy(schema -> schema.verify(end));
    }

    private void migrateWithoutTheLeader(ClusterRig rig) throws Exception {
        rig.process(rig.leader()).kill();
        migrate();
        rig.start();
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
