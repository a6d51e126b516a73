package dev.penstock.replicator.flow;

import static dev.penstock.testkit.TestPostgres.DATABASE;
import static dev.penstock.testkit.TestPostgres.PASSWORD;
import static dev.penstock.testkit.TestPostgres.READER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SourceTrialIT {

    private static TestPostgres postgres;

    @BeforeAll
    static void start() throws Exception {
        postgres = TestPostgres.started("max_wal_senders=1").createReader();
    }

    @AfterAll
    static void stop() throws Exception {
        postgres.close();
    }

    private static SourceConfig source(String role, String password) {
        String url = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + DATABASE;
        return new SourceConfig(
                "main",
                url,
                role,
                () -> password,
                "slot",
                "pub",
                List.of(),
                "c1",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);
    }

    private static Optional<SourceState> known(String slot, String systemId) {
        return Optional.of(SourceState.intended("main", 1, DATABASE, slot, "pub")
                .ready(1, slot, systemId + ":7", 1, Lsn.parse("0/10")));
    }

    /** Waits until the one WAL sender is free, and returns the code of the fault. */
    private static String trial(SourceConfig source, Optional<SourceState> known) {
        await().until(() ->
                postgres.query("select pid from pg_stat_replication").isEmpty());
        return codeOf(source, known);
    }

    private static String codeOf(SourceConfig source, Optional<SourceState> known) {
        try {
            SourceTrial.run(source, known);
            return "passed";
        } catch (SourceFault fault) {
            return fault.code();
        }
    }

    @Test
    void shouldPassOnlyForTheDatabaseAndTheSlotThatTheLogKnows() throws Exception {
        String systemId = postgres.query("select system_identifier from pg_control_system()")
                .get(0);
        SourceConfig source = source(READER, PASSWORD);

        assertThat(trial(source, known("slot", systemId))).isEqualTo("passed");
        assertThat(trial(source, known("other", systemId))).isEqualTo("source_conflict");
        assertThat(trial(source, known("slot", "4711"))).isEqualTo("system_changed");
        assertThat(postgres.query("select slot_name from pg_replication_slots")).isEmpty();
    }

    @Test
    void shouldTellARefusedPasswordFromRefusalsThatCannotLockARoleOut() throws Exception {
        postgres.execute("create role mere login password 'x'", "create role banned login replication password 'x'");
        Path rules = Path.of(postgres.query("show hba_file").get(0));
        Files.writeString(rules, "host all banned all reject\n" + Files.readString(rules));
        postgres.query("select pg_reload_conf()");

        assertThat(trial(source(READER, "old"), Optional.empty())).isEqualTo(SourceTrial.PASSWORD_REFUSED);
        assertThat(trial(source("mere", "x"), Optional.empty())).isEqualTo("replication_privilege_missing");
        await().until(() -> trial(source("banned", "x"), Optional.empty()).equals("authentication_failed"));
    }

    @Test
    void shouldStillTestThePasswordWhileTheLeaderHoldsTheLastWalSender() throws Exception {
        SourceConfig source = source(READER, PASSWORD);
        await().until(() ->
                postgres.query("select pid from pg_stat_replication").isEmpty());

        try (Connection leader = PgConnections.replication(Replicator.settings(source, 1, Optional.empty()))) {
            assertThat(codeOf(source, Optional.empty())).isEqualTo("passed");
            assertThat(codeOf(source(READER, "old"), Optional.empty())).isEqualTo(SourceTrial.PASSWORD_REFUSED);
            assertThat(leader.isValid(10)).isTrue();
        }
    }
}
