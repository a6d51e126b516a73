package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.rows.SourceTableReader;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.TestPostgres;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The definitions of sources against a real database, without a node that reads it. The log has the feature level of 0.8.0. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DefinitionChecksIT {

    private static final TableName USERS = TableName.parse("public.users");

    private final TestPostgres postgres = TestPostgres.started();
    private final LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(11)));
    private final ClusterSources sources =
            new ClusterSources(List.of(), log, added -> config(added.setup().tables()));
    private final SourceService service = new SourceService(
            sources,
            new CommandExecutor(log, log),
            Optional.empty(),
            new PostgresDatabases(),
            () -> CompletableFuture.completedFuture(null));

    DefinitionChecksIT() throws Exception {
        postgres.execute(
                "create table users(id int primary key, hash text); create table salaries(id int primary key)",
                "create publication penstock for table users, salaries");
    }

    @AfterAll
    void stop() throws Exception {
        service.close();
        postgres.close();
    }

    private SourceConfig config(List<String> tables) {
        return new SourceConfig(
                "shop",
                postgres.jdbcUrl(),
                "postgres",
                () -> "",
                "penstock_shop",
                "penstock",
                tables,
                "c",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);
    }

    private NewSource source(String... tables) {
        return new NewSource(
                "shop",
                postgres.url(),
                Optional.empty(),
                Optional.empty(),
                List.of(tables),
                SettingValues.NONE,
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void shouldRefuseANewSourceThatWouldStoreMoreThanItNames() {
        assertThatThrownBy(
                        () -> service.preview(source("public.users"), List.of()).join())
                .hasMessageContaining("also has public.salaries, and");
        assertThat(NewSourceRules.refusalOfConfigured(config(List.of("public.users")), sources.takesAllTables("shop")))
                .hasValueSatisfying(why -> assertThat(why).contains("also has public.salaries, and"));
        assertThat(service.preview(source("public.users", "public.salaries"), List.of())
                        .join())
                .isNotNull();
    }

    @Test
    void shouldRefuseAnExclusionInThePlanAlready() {
        assertThatThrownBy(() -> service.columns()
                        .exclude(source(), Map.of(USERS, List.of("hash")), true)
                        .join())
                .hasMessageContaining("finalize-upgrade");
    }

    @Test
    void shouldGiveNoReaderOfLargeValuesAnExcludedColumn() throws Exception {
        int oid = Integer.parseInt(
                postgres.query("select cast('users' as regclass)::oid").getFirst());
        SourceDefinition definition = SourceDefinition.ofExcluded(List.of(new ExcludedColumn(USERS, "hash", oid, 2)));
        SourceConfig source =
                config(List.of()).withCapture(() -> new CaptureFilter(List.of(), definition, StreamTables.EMPTY));

        try (SourceTableReader reader = new SourceTableReader(Replicator.settings(source, 0))) {
            assertThat(reader.names(oid).orElseThrow().columns()).containsOnlyKeys(1);
        }
    }
}
