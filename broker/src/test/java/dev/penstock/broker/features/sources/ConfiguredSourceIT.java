package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A source that the configuration gets after the first start meets the leader, and no check of a starting node. */
@Tag("slow")
class ConfiguredSourceIT {

    @Test
    void shouldCreateNothingForANewSourceThatBreaksARule() throws Exception {
        try (TestPostgres postgres = TestPostgres.started()) {
            postgres.execute("create unlogged table orders (id int primary key)");
            SourceConfig shop = new SourceConfig(
                    "shop",
                    postgres.jdbcUrl(),
                    "postgres",
                    () -> "",
                    "shop",
                    "shop",
                    List.of("public.orders"),
                    "c1",
                    "n1",
                    SourceConfig.Limits.defaults(),
                    false,
                    SettingValues.NONE);
            LocalLog log = new LocalLog();
            ClusterSources sources = new ClusterSources(List.of(shop), log, added -> shop);
            SourceReaders readers = new SourceReaders(log, log, sources, SlotGuard.NONE, any -> 1);

            readers.follow(1);

            try {
                await().atMost(TestCluster.TIMEOUT)
                        .until(() -> sources.ownsSlot("shop")
                                || readers.status().getFirst().code().equals("source_refused"));
                assertThat(sources.ownsSlot("shop")).isFalse();
            } finally {
                readers.take().getFirst().close();
            }
        }
    }
}
