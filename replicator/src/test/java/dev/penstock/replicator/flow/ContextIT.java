package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The context of a transaction through a real slot. */
class ContextIT extends PostgresTestBase {

    private static final String INSERT = "insert into t default values";

    @BeforeEach
    void createTable() throws SQLException {
        source.sql("create table t(id serial primary key)");
    }

    private static String emit(String prefix, String contentSql) {
        return "select pg_logical_emit_message(true, '" + prefix + "', " + contentSql + ")";
    }

    private static String by(String user) {
        return emit("penstock:context", "json_build_object('by', '" + user + "')::text");
    }

    private static List<String> described(List<ChangeEvent> events) {
        return events.stream()
                .map(event -> event.position().ordinal() + " " + event.action().word() + " "
                        + new String(event.context(), StandardCharsets.UTF_8))
                .map(line -> line.replace("\"", "").strip())
                .toList();
    }

    @Test
    void shouldApplyFromItsMessageToTheNextOneOrTheCommit() throws SQLException {
        source.stream("x.t");

        source.sql("begin", INSERT, by("ann"), INSERT, "savepoint s", by("eve"), "rollback to s", INSERT);
        source.sql(
                emit("penstock:context", "''"),
                INSERT,
                by("bob"),
                emit("p", "'hello'"),
                "delete from t where id = 1",
                by("eve"),
                "commit");
        source.sql(by("eve"), INSERT, "begin", by("ann"), "truncate t", "commit");

        assertThat(described(source.events(8)))
                .containsExactly(
                        "0 insert",
                        "2 insert {by:ann}",
                        "3 insert {by:ann}",
                        "5 insert",
                        "7 message {by:bob}",
                        "8 delete {by:bob}",
                        "0 insert",
                        "1 truncate {by:ann}");
    }

    @Test
    void shouldTakeSequinsPrefixesAndStillDeliverTheirMessages() throws SQLException {
        source.stream("x.t");

        source.sql("begin", emit("sequin:transaction_annotations.set", "'{\"by\":1}'"), INSERT);
        source.sql(emit("sequin:transaction_annotations.clear", "'anything'"), INSERT, "commit");

        assertThat(described(source.events(4)))
                .containsExactly("0 message {by:1}", "1 insert {by:1}", "2 message", "3 insert");
    }

    @Test
    void shouldFindTheContextWhenANewLeaderResumesWithinTheTransaction() throws SQLException {
        AtomicBoolean takesOneBatch = new AtomicBoolean(true);
        FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT) {
            @Override
            public CompletableFuture<AppendOutcome> append(EventBatch batch) {
                return takesOneBatch.get() && eventCount() > 0 ? new CompletableFuture<>() : super.append(batch);
            }
        };
        int rows = 2 * SourceConfig.Limits.defaults().maxBatchEvents();
        source.sql("create publication penstock for table t");
        Replicator first = source.start(source.config(), log, 1);
        source.sql("begin", by("ann"), "insert into t select generate_series(1, " + rows + ")", "commit");
        await().atMost(Duration.ofMinutes(1)).until(() -> log.eventCount() > 0);
        first.close();
        source.awaitInactive();
        assertThat(log.eventCount()).isLessThan(rows);

        takesOneBatch.set(false);
        source.start(source.config(), log, 2);

        await().atMost(Duration.ofMinutes(1)).until(() -> log.eventCount() >= rows);
        assertThat(described(log.events()))
                .isEqualTo(IntStream.rangeClosed(1, rows)
                        .mapToObj(i -> i + " insert {by:ann}")
                        .toList());
    }

    @Test
    @Tag("slow")
    void shouldMarkTheChangesAndGoOnWhateverTheSizeOfTheContext() throws SQLException {
        source.stream("x.t");
        String sequin = "sequin:transaction_annotations.set";

        source.sql(
                "begin",
                emit(sequin, "repeat('x', 17 << 20)"),
                INSERT,
                emit("penstock:context", "'\\xff'::bytea"),
                INSERT);
        source.sql(emit(sequin, "repeat('x', 65 << 20)"), INSERT, by("ann"), INSERT, "commit");

        assertThat(described(source.events(4)))
                .containsExactly("1 insert too_large", "3 insert not_json", "5 insert too_large", "7 insert {by:ann}");
    }
}
