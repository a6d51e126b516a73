package dev.penstock.broker.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.raft.disk.StartRefused;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FirstStartIT {

    @Test
    void shouldRefuseASourceOfTheConfigurationThatTheApiWouldRefuse() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.stopped(1, TestPostgres.started(), new Schema.Notes())) {
            cluster.postgres()
                    .execute(
                            "create table visits(id int primary key) partition by list (id)",
                            "create unlogged table visits_rest partition of visits default",
                            "alter publication penstock set (publish_via_partition_root = true)",
                            "alter publication penstock set table visits");
            Path config = cluster.configuration(0);
            Files.writeString(
                    config, Files.readString(config).replace("source: {", "source: { tables: [public.visits],"));

            assertThatThrownBy(() -> cluster.start(0))
                    .cause()
                    .isInstanceOf(StartRefused.class)
                    .hasMessageContainingAll("no changes of public.visits_rest", "SET LOGGED");
        }
    }
}
