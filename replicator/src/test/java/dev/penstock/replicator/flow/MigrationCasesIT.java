package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableColumn.OldRows;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Versions of tables and schema events, read by a role without privileges. */
@Order(2)
class MigrationCasesIT extends PostgresTestBase {

    private Replicator replicator;
    private int term = 1;

    @Test
    void shouldDescribeATableBeforeItsFirstRowWithoutAnEvent() throws SQLException {
        begin(
                "create type mood as enum ('sad', 'ok')",
                "create domain price as numeric(10,2)",
                "create table t (a int, b varchar(5), p price[], m mood, g int generated always as (a) stored, primary key (b, a))");

        TableVersion first = latest("t");
        source.sql("insert into t values (1, 'b')", "analyze t", "insert into t values (3, 'b')");

        assertThat(source.events(2)).allMatch(event -> event.subject().version() == first.number());
        source.sql("vacuum full t");
        awaitCatalog(() -> latest("t").has(TableTrait.NEW_FILE));
        source.sql("truncate t", "insert into t values (2, 'b')");
        assertThat(first.key()).containsExactly("b", "a");
        assertThat(first.columns())
                .extracting(column -> column.type().sql())
                .containsExactly("integer", "character varying(5)", "numeric(10,2)[]", "x.mood");
        assertThat(column("t", "p").type().declared()).isEqualTo("x.price[]");
        assertThat(column("t", "m").type().labels()).containsExactly("sad", "ok");
        expect("insert", "insert", "truncate", "insert");
    }

    @Test
    void shouldLeaveKeysWithSeveralSpellingsOutOfTheOrder() throws SQLException {
        begin(
                "create collation nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                "create type pair as (a numeric, b int)",
                "create table t (shop int, name text collate nocase, n numeric, primary key (shop, name, n))",
                "create table arrays (a int[], b interval[], c pair, primary key (a, b, c))",
                "create table plain (a text[], b numeric[], c interval, note text collate nocase, primary key (a, b, c))");

        source.sql(
                "insert into t values (1, 'Ann', 1)",
                "insert into arrays values ('{}', '{}', '(1,1)')",
                "insert into plain values ('{}', '{}', '1 day')");

        expect("insert", "insert", "insert");
        assertThat(source.events(3).getFirst().subject().version())
                .isEqualTo(latest("t").number());
        assertThat(latest("t").leftOutOfOrder()).containsExactly("name", "n");
        assertThat(latest("arrays").leftOutOfOrder()).containsExactly("b", "c");
        assertThat(latest("plain").leftOutOfOrder()).isEmpty();
    }

    @Test
    void shouldGiveATableWithoutAKeyItsIdentityAtItsFirstChangeAfterTheUpgrade() throws SQLException {
        source.log.featureLevel = 11;
        begin("create table t (a int, amount numeric, b text)", "alter table t replica identity full");
        source.sql("insert into t values (1, 1, 'b')");
        int before = source.events(1).getFirst().subject().version();
        assertThat(RowIdentity.of(latest("t"))).isEqualTo(RowIdentity.NONE);

        source.log.featureLevel = 12;
        source.sql("delete from t");

        expect("insert", "delete");
        assertThat(source.events(2).getLast().subject().version())
                .isEqualTo(latest("t").number())
                .isGreaterThan(before);
        assertThat(RowIdentity.of(latest("t")))
                .isEqualTo(new RowIdentity(RowIdentity.Basis.WHOLE_ROW, List.of("a", "b")));
    }

    @Test
    void shouldStoreTraitsAndTellThatANewPartitionIsEmpty() throws SQLException {
        source.sql("create table whole (id int primary key) partition by list (id)");
        begin("create table one partition of whole for values in (1)");

        awaitCatalog(() -> latest("one").has(TableTrait.WHOLE_ROOT));
        source.sql("create table two partition of whole for values in (2)");
        awaitCatalog(() -> source.log.tables().latest().size() == 2);

        assertThat(latest("one").origin().terms().traits()).containsExactly(TableTrait.WHOLE_ROOT);
        assertThat(latest("two").origin().terms().traits())
                .containsExactly(TableTrait.WHOLE_ROOT, TableTrait.BEGINS_EMPTY);
        assertThat(source.log.allEvents()).isEmpty();
    }

    @Test
    void shouldPlaceEachMigrationAmongTheRowsWhileTheCatalogIsAhead() throws SQLException {
        begin("create table t (id int primary key, pw text, n numeric(4,2), x text)");

        whileAway(
                "insert into t values (1)",
                "alter table t rename x to y",
                "insert into t values (2)",
                "alter table t rename y to z",
                "alter table t alter n type numeric(9,2)",
                "insert into t values (3)",
                "alter table t drop pw, add note text",
                "insert into t values (4)",
                "alter table t rename to u",
                "insert into u values (5)");

        expect(
                "insert",
                "t: column_renamed y",
                "insert",
                "t: type_changed n, column_renamed z",
                "insert",
                "t: column_dropped pw, column_added note",
                "insert",
                "u: table_renamed",
                "insert");
        assertThat(source.log.events()).allMatch(event -> event.position().ordinal() == 0);
    }

    @Test
    void shouldSeeAMigrationThatLeavesTheSameListOfColumns() throws SQLException {
        begin("create table t (id int primary key, note text, pw text)");

        whileAway(
                "alter table t drop note",
                "alter table t rename pw to note",
                "alter table t add pw text",
                "insert into t values (1)");

        expect("t: column_dropped note, column_renamed note, column_added pw", "insert");
    }

    @Test
    void shouldRecordTheDoubtBetweenARenameAndADropWithAnAdd() throws SQLException {
        begin("create table t (id int primary key, pw text)", "create table gone (like t including all)");

        whileAway(
                "begin",
                "alter table t rename pw to y",
                "insert into t values (1)",
                "alter table t drop y, add y text",
                "commit",
                "alter table gone rename pw to y",
                "insert into gone values (1)",
                "drop table gone");

        expect(
                "t: column_dropped pw, column_added y, column_in_doubt y",
                "insert",
                "gone: column_dropped pw, column_added y, column_in_doubt y",
                "insert",
                "gone: table_dropped");
    }

    @Test
    void shouldNoticeMigrationsThatNoRowFollows() throws SQLException {
        begin(
                "create table a (id int primary key)",
                "create table b (id int primary key, v text)",
                "create table c (id int primary key)",
                "create table d (id int primary key, v int)");

        source.sql(
                "begin",
                "alter table a add five int[] default '{5}', add nothing text",
                "alter table b alter v type text using upper(v)",
                "alter table c add r float default random()",
                "alter table d alter v set not null",
                "commit");

        expect("a: column_added five, column_added nothing", "b: table_rewritten", "c: column_added r");
        assertThat(column("a", "five").oldRows()).isEqualTo(new OldRows(OldRows.Kind.VALUE, "{5}"));
        assertThat(column("a", "nothing").oldRows()).isEqualTo(OldRows.NULL);
        assertThat(column("c", "r").oldRows()).isEqualTo(OldRows.UNKNOWN);
        assertThat(source.log.state().orElseThrow().endsTransaction()).isTrue();
    }

    @Test
    void shouldTellANewColumnFromOneThatWasGenerated() throws SQLException {
        begin("create table t (id int primary key, twice int generated always as (2 * id) stored)");

        whileAway(
                "alter table t alter twice drop expression, add five int default 5, add nothing text",
                "insert into t values (1)");

        expect("t: column_added twice, column_added five, column_added nothing", "insert");
        assertThat(column("t", "twice").oldRows()).isEqualTo(OldRows.UNKNOWN);
        assertThat(column("t", "five").oldRows()).isEqualTo(new OldRows(OldRows.Kind.VALUE, "5"));
        assertThat(column("t", "nothing").oldRows()).isEqualTo(OldRows.NULL);
    }

    @Test
    void shouldSayThatATableHasTakenTheNameOfAnother() throws SQLException {
        begin("create table t_new (id int primary key)", "create table t (id int primary key)");
        int old = latest("t").tableId();

        source.sql("begin", "alter table t rename to t_old", "alter table t_new rename to t", "commit");

        expect("t_old: table_renamed", "t: table_renamed, table_replaced");
        assertThat(latest("t").replaces()).containsExactly(old);
    }

    @Test
    void shouldKnowTheAncestorsOfPartitionsAndTheRewritesOfTheirRoot() throws SQLException {
        begin(
                "create table r (id int primary key, v text) partition by list (id)",
                "create table m partition of r default partition by list (id)",
                "create table leaf partition of m default");
        assertThat(latest("leaf").ancestors())
                .extracting(ancestor -> ancestor.name().table())
                .containsExactly("m", "r");

        whileAway("alter publication penstock set (publish_via_partition_root = true)", "insert into r values (1)");
        expect("insert", "leaf: table_unpublished");
        source.sql("alter table r add five int default 5");
        expect("insert", "leaf: table_unpublished", "r: column_added five");
        source.sql("alter table r alter v type text using upper(v)");

        expect("insert", "leaf: table_unpublished", "r: column_added five", "r: table_rewritten");
        assertThat(column("r", "five").oldRows().value()).isEqualTo("5");
    }

    @Test
    void shouldTellOfPartitionsThatBringOrTakeRowsButNotOfNewOnes() throws SQLException {
        source.sql(
                "create table r (id int primary key) partition by list (id)",
                "create table one partition of r for values in (1)",
                "create table two (id int primary key)",
                "insert into two values (2)");
        replicator = source.publish("for table r with (publish_via_partition_root)");
        awaitCatalog(() -> !source.log.tables().latest().isEmpty());
        String attached = "r: partition_attached";
        String removed = "r: partition_removed";

        source.sql(
                "create table three partition of r for values in (3)",
                "begin",
                "create table four (like r including all)",
                "alter table r attach partition four for values in (4)",
                "commit");
        awaitCatalog(() -> latest("r").origin().partitions().oids().size() == 3);
        expect();
        source.sql("alter table r attach partition two for values in (2)");
        expect(attached);
        whileAway("drop table three");
        expect(attached, removed);
        source.sql("alter table r detach partition one concurrently");
        expect(attached, removed, removed);
        source.sql(
                "begin",
                "create table five (like r including all)",
                "insert into five values (5)",
                "alter table r attach partition five for values in (5)",
                "commit");
        expect(attached, removed, removed, attached);
    }

    @Test
    void shouldTellOfFilledPartitionsBelowAnAttachedOneAndNotWaitForTheirLocks() throws SQLException {
        publishPartitions();
        String attach = """
            create table p# (like r including all) partition by list (id); create table leaf# partition of p# default;
            insert into p# select # where # > 4; alter table r attach partition p# for values in (#)""";

        whileAway(
                attach.replace("#", "4"),
                "create table nine partition of r for values in (9); insert into r values (9); analyze nine");
        expect("insert");
        source.sql(attach.replace("#", "5"));
        expect("insert", "r: partition_attached");
        whileAway(attach.replace("#", "6"), "begin", "lock table leaf6");
        expect("insert", "r: partition_attached", "r: partition_attached");
        source.sql("commit");
    }

    @Test
    void shouldTellOfAPartitionThatWasAwayForAMoment() throws SQLException {
        publishPartitions();

        whileAway(
                "alter table r detach partition one; delete from one; alter table r attach partition one for values in (1)");

        expect("r: partition_attached, partition_removed");
    }

    @Test
    void shouldTellOfATruncatedPartitionBecausePostgresDoesNot() throws SQLException {
        publishPartitions();
        String removed = "r: partition_removed";

        source.sql("truncate one");
        expect(removed);
        source.sql("begin", "truncate two", "insert into r values (2)", "analyze two", "commit");
        expect(removed, removed, "insert");
        whileAway("truncate others");
        expect(removed, removed, "insert", removed);
        source.sql("truncate one, others");
        expect(removed, removed, "insert", removed, removed);
        whileAway("truncate one, others; insert into r values (1)");
        expect(removed, removed, "insert", removed, removed, "insert", removed);
    }

    @Test
    void shouldNotTakeATruncateOrARewriteOfTheRootForALostPartition() throws SQLException {
        publishPartitions();

        source.sql("truncate r", "insert into r values (1)");
        expect("truncate", "insert");
        whileAway("grant select on one to public", "insert into r values (2)");
        expect("truncate", "insert", "insert");
        whileAway("truncate r", "create table four partition of r for values in (4)", "insert into r values (4)");
        expect("truncate", "insert", "insert", "truncate", "insert");
        source.sql("alter table r alter v type text using upper(v)");
        expect("truncate", "insert", "insert", "truncate", "insert", "r: table_rewritten");
    }

    private void publishPartitions() throws SQLException {
        source.sql(
                "create table r (id int primary key, v text) partition by list (id)",
                "create table one partition of r for values in (1)",
                "create table others partition of r for values in (2, 3) partition by list (id)",
                "create table two partition of others for values in (2)",
                "create table three partition of others for values in (3)",
                "insert into r values (1), (2), (3)");
        replicator = source.publish("for table r with (publish_via_partition_root)");
        awaitCatalog(() -> !source.log.tables().latest().isEmpty());
    }

    @Test
    void shouldFollowTheColumnListOfThePublication() throws SQLException {
        source.needs(15, "column lists");
        source.sql("create table t (id int primary key, a text, b text)");
        replicator = source.stream("t (id, a)");
        awaitCatalog(() -> !source.log.tables().latest().isEmpty());

        whileAway(
                "insert into t values (1)",
                "alter publication penstock set table t (id, b)",
                "insert into t values (2)");

        expect("insert", "t: column_dropped a, column_added b", "insert", "t: table_published");
        assertThat(column("t", "b").oldRows()).isEqualTo(OldRows.UNKNOWN);
    }

    @Test
    void shouldGiveBackfilledRowsTheirVersion() throws SQLException {
        source.sql(
                "create table t (id int primary key, v varchar(9))",
                "grant usage on schema x to public",
                "grant select on t to public");
        replicator = source.stream("t");
        source.sql("insert into t values (1)", "insert into t values (2)");
        source.log.backfill("x", "t", "id = 1", 0);

        expect("insert", "insert", "read");
        int number = latest("t").number();
        assertThat(source.log.events())
                .extracting(event -> event.subject().version())
                .containsExactly(number, number, number);
    }

    @Test
    void shouldLeaveTheOffsetsOfALostClusterBeforeAMigration() throws SQLException {
        begin("create table t (id int primary key)", "create table u (id int primary key)");
        source.log.retraces = true;

        whileAway("insert into u values (1)", "alter table t add v int", "insert into t values (1)");

        expect("insert", "t: column_added v", "insert");
        assertThat(source.log.divergedAt).isEqualTo(1);
    }

    @Test
    void shouldWaitForTheNextRowIfItMayWriteNoMarker() throws SQLException {
        begin(
                "create table t (id int primary key)",
                "do $$ declare f regprocedure; begin for f in select oid from pg_proc where proname = 'pg_logical_emit_message' loop"
                        + " execute format('revoke all on function %s from public', f); end loop; end $$");

        source.sql("alter table t add v int");
        awaitCatalog(() -> source.log.tables().all().stream()
                .anyMatch(one -> one.version().column("v").isPresent()));
        expect();
        source.sql("insert into t values (1)");

        expect("t: column_added v", "insert");
    }

    @Test
    void shouldStoreAMigrationOfAThousandTablesInAFewEntries() throws SQLException {
        String forEach = "do $$ begin for i in 1..1000 loop execute format('%s', i); end loop; end $$";
        begin(forEach.formatted("create table t%s (id int)"));

        source.sql(forEach.formatted("alter table t%s add v int"));

        awaitCatalog(() -> source.log.allEvents().size() == 1_000);
        assertThat(source.log.batches()).hasSizeLessThan(10);
    }

    /** Publishes all tables, and waits for their first versions. */
    private void begin(String... statements) throws SQLException {
        source.sql(statements);
        int tables = Integer.parseInt(
                source.ask("select count(*) from pg_class where relkind = 'r' and relnamespace = 'x'::regnamespace"));
        replicator = source.publish("for all tables");
        awaitCatalog(() -> source.log.tables().latest().size() == tables);
    }

    private void whileAway(String... statements) throws SQLException {
        replicator.close();
        source.sql(statements);
        replicator = source.start(source.config(), source.log, ++term);
    }

    /** Has the catalog read more often than once a second. */
    private void awaitCatalog(Supplier<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    replicator.refreshTables().get();
                    return condition.get();
                });
    }

    private void expect(String... lines) {
        awaitCatalog(() -> source.log.allEvents().size() >= lines.length);
        assertThat(source.log.allEvents()).extracting(this::line).containsExactly(lines);
    }

    private String line(ChangeEvent event) {
        if (event.action() != Action.SCHEMA) {
            return event.action().word();
        }
        StreamTables tables = source.log.tables();
        TableVersion version = tables.version(event.subject().version()).orElseThrow();
        return TableChange.between(tables.previous(version).orElseThrow(), version).stream()
                .map(change -> (change.kind().word() + " " + change.column()).strip())
                .collect(Collectors.joining(", ", event.subject().name() + ": ", ""));
    }

    private TableVersion latest(String table) {
        return source.log.tables().named(new TableName("x", table)).orElseThrow();
    }

    private TableColumn column(String table, String name) {
        return latest(table).column(name).orElseThrow();
    }
}
