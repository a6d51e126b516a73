package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.penstock.spring.ContextShop.Note;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Judges by what Postgres itself decodes from its log, and by the statements that it says it has run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContextWriterIT {

    private static final String ANN = "{\"user\":\"ann\"}";
    private static final String BOB = "{\"user\":\"bob\"}";

    private TestPostgres postgres;
    private ConfigurableApplicationContext shop;
    private JdbcTemplate db;
    private ContextShop.Notes notes;
    private TransactionTemplate transaction;

    @BeforeAll
    void start() throws Exception {
        postgres = TestPostgres.started("log_statement=all");
        postgres.execute(
                "create table note (id bigint primary key)",
                "create function add_note(n int) returns int language sql begin atomic insert into note values (n) returning 1; end",
                "create function add_through(n int) returns int language plpgsql as 'begin return add_note(n); end'",
                "create function count_notes() returns bigint language sql as 'select count(*) from note'",
                "create procedure add_quietly(n int) language sql as 'insert into note values (n)'",
                "create procedure add_and_commit(n int) language plpgsql as 'begin insert into note values (n); commit; end'",
                "select pg_create_logical_replication_slot('judge', 'test_decoding')");
        shop = new SpringApplicationBuilder(ContextShop.class)
                .run(
                        "--penstock.context.enabled=true",
                        "--management.health.penstock.enabled=false",
                        "--shop.url=" + postgres.jdbcUrl());
        db = new JdbcTemplate(shop.getBean(HikariDataSource.class));
        notes = shop.getBean(ContextShop.Notes.class);
        transaction = new TransactionTemplate(shop.getBean(PlatformTransactionManager.class));
    }

    @AfterAll
    void stop() throws Exception {
        try (TestPostgres _ = postgres;
                ConfigurableApplicationContext _ = shop) {}
    }

    @BeforeEach
    void begin() throws SQLException {
        postgres.execute("delete from note");
        decoded();
        signIn("ann");
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
        shop.getBean(ContextShop.Auditor.class).answer = Optional::empty;
    }

    @Test
    void shouldWriteOneContextForEachTransactionThatHibernateFlushesAtItsCommit() throws Exception {
        notes.saveAll(List.of(new Note(1), new Note(2)));
        signIn("bob");
        notes.save(new Note(3));

        assertThat(decoded()).containsExactly(ANN + " 1 2", BOB + " 3");
    }

    @Test
    void shouldGiveAStatementInAutocommitAContext() throws Exception {
        JdbcTemplate paging = new JdbcTemplate(db.getDataSource());
        paging.setFetchSize(1);

        db.update("insert into note values (?)", 1);
        db.batchUpdate("insert into note values (?)", List.of(new Object[] {2}, new Object[] {3}));
        db.batchUpdate("insert into note values (4)", "insert into note values (5)");
        assertThatThrownBy(() -> db.update("insert into note values (1)"))
                .isInstanceOf(DataIntegrityViolationException.class);
        assertThat(paging.queryForList("insert into note values (6), (7), (?) returning id", 8))
                .hasSize(3);

        assertThat(decoded()).containsExactly(ANN + " 1", ANN + " 2 3", ANN + " 4 5", ANN + " 6 7 8");
    }

    @Test
    void shouldSendNothingMoreForATransactionThatOnlyReads() throws Exception {
        db.queryForList("select count_notes()");
        int logged = Files.readAllLines(postgres.log()).size();

        transaction.executeWithoutResult(status -> {
            notes.findById(1L);
            notes.count();
            db.queryForList("select count_notes()");
        });

        // The pool checks a connection that was idle with an empty statement.
        assertThat(Files.readAllLines(postgres.log()).stream().skip(logged))
                .filteredOn(line -> line.contains("LOG:") && !line.matches(".*(BEGIN|COMMIT|statement: )"))
                .hasSize(3);
        assertThat(decoded()).isEmpty();
    }

    @Test
    void shouldFindTheFunctionsAndProceduresThatWrite() throws Exception {
        db.queryForList("select add_through(1)");
        transaction.executeWithoutResult(status -> db.update("call add_quietly(2)"));
        db.update("call add_and_commit(3)");

        assertThat(decoded()).containsExactly(ANN + " 1", ANN + " 2", "3");
    }

    @Test
    void shouldGiveANewTransactionWithinAnotherItsOwnContext() throws Exception {
        TransactionTemplate inner = new TransactionTemplate(transaction.getTransactionManager());
        inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

        transaction.executeWithoutResult(status -> {
            db.update("insert into note values (1)");
            signIn("bob");
            inner.executeWithoutResult(other -> notes.save(new Note(2)));
            notes.save(new Note(3));
        });

        assertThat(decoded()).containsExactly(BOB + " 2", ANN + " 1 3");
    }

    @Test
    void shouldWriteTheContextAgainOnlyIfASavepointHasDiscardedIt() throws Exception {
        try (Connection connection = db.getDataSource().getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            Savepoint before = connection.setSavepoint();
            statement.execute("insert into note values (1)");
            connection.rollback(before);
            statement.execute("insert into note values (2)");
            Savepoint after = connection.setSavepoint();
            assertThatThrownBy(() -> statement.execute("insert into note values (2)"))
                    .isInstanceOf(SQLException.class);
            connection.rollback(after);
            statement.execute("insert into note values (3)");
            statement.getConnection().commit();
        }

        assertThat(decoded()).containsExactly(ANN + " 2 3");
    }

    @Test
    void shouldFollowATransactionThatIsControlledInSql() throws Exception {
        try (Connection connection = db.getDataSource().getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : "begin,1,rollback,begin,savepoint a,2,rollback to a,3,commit,4".split(",", -1)) {
                statement.execute(sql.length() == 1 ? "insert into note values (" + sql + ")" : sql);
            }
        }

        assertThat(decoded()).containsExactly(ANN + " 3", ANN + " 4");
    }

    @Test
    void shouldLetTheApplicationsOwnContextStand() throws Exception {
        transaction.executeWithoutResult(status -> {
            db.queryForList("select pg_logical_emit_message(true, 'penstock:context', ?::text)", BOB);
            notes.save(new Note(1));
        });

        assertThat(decoded()).containsExactly(ANN + " " + BOB + " 1");
    }

    @Test
    void shouldPreferTheAuditorIfItGivesAName() throws Exception {
        ContextShop.Auditor auditor = shop.getBean(ContextShop.Auditor.class);

        auditor.answer = () -> Optional.of(42L);
        notes.save(new Note(1));
        auditor.answer = () -> Optional.of(new Note(0));
        notes.save(new Note(2));
        auditor.answer = () -> Optional.of(Optional.empty().orElseThrow());
        notes.save(new Note(3));
        auditor.answer = () -> Optional.of("\"Zoë\" " + db.update("insert into note values (4)"));
        db.update("insert into note values (5)");

        assertThat(decoded())
                .containsExactly(
                        "{\"user\":\"42\"} 1", ANN + " 2", ANN + " 3", "4", "{\"user\":\"\\\"Zo\\u00EB\\\" 1\"} 5");
    }

    @Test
    void shouldWriteNoContextForAnAnonymousUser() throws Exception {
        SecurityContextHolder.getContext()
                .setAuthentication(new AnonymousAuthenticationToken(
                        "key", "anonymous", AuthorityUtils.createAuthorityList("none")));

        notes.save(new Note(1));

        assertThat(decoded()).containsExactly("1");
    }

    @Test
    void shouldWriteOnceThroughOneDataSourceBeforeAnother() throws Exception {
        new JdbcTemplate(shop.getBean("lazy", DataSource.class)).update("insert into note values (1)");

        assertThat(decoded()).containsExactly(ANN + " 1");
    }

    @Test
    void shouldLeaveAnotherDatabaseAlone() throws Exception {
        try (Connection connection = shop.getBean("h2", DataSource.class).getConnection()) {
            assertThat(connection).isInstanceOf(JdbcConnection.class);
        }
    }

    private static void signIn(String user) {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(user, "", "clerk"));
    }

    /** Returns a line for each transaction since the last call, with its contexts and the ids that it has inserted. */
    private List<String> decoded() throws SQLException {
        List<String> lines = postgres.query("select data from pg_logical_slot_get_changes('judge', null, null)");
        String all = lines.stream()
                .map(line -> line.replaceAll("^BEGIN.*|^.*(content:|INSERT: id.bigint.:)", "")
                        .replaceAll("^COMMIT.*", "\n"))
                .collect(Collectors.joining(" "));
        return all.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
