package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.expressions.SqlCondition;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Documents stay right when their definition, the catalog or the publication changes, and when events are lost. */
@Tag("slow")
class DocumentMigrationsIT extends DocumentsTestBase {

    @Test
    void shouldBuildAgainOnlyAfterAMigrationThatChangesDocuments() throws Exception {
        build(ORDERS);

        assertThat(after(
                        "create index on items(order_id)",
                        "alter table items replica identity full",
                        "delete from items where id = 200"))
                .containsExactly("UPDATE 2");
        assertThat(state().progress().linkSet()).isZero();

        sql("alter table orders add paid boolean default true");
        await(() -> documents().stream().allMatch(document -> document.contains("paid")));
        assertEqualTo(ORDERS_IN_SQL);

        sql("alter table products alter title type text using upper(title)");
        await(() -> documents().stream().anyMatch(document -> document.contains("PEN")));
        assertEqualTo(ORDERS_IN_SQL);
    }

    @Test
    void shouldReportABreakingMigrationAndCatchUpAfterItsRepair() throws Exception {
        build(ORDERS);

        sql(
                "alter table items add purchase_id int",
                "update items set purchase_id = order_id",
                "alter table items drop order_id");
        await(() -> state().progress().isBroken());
        assertThat(state().progress().problem().orElseThrow().text())
                .contains("public.items has no published column order_id");

        after(
                "update items set purchase_id = 3 where id = 9",
                "delete from orders where id = 2",
                "alter table items rename purchase_id to order_id");
        assertEqualTo(ORDERS_IN_SQL);
        assertThat(state().progress().problem()).isEmpty();
    }

    @Test
    void shouldFollowRenamesUntilAnotherTableTakesTheName() throws Exception {
        build(ORDERS);

        after(
                "alter table items rename order_id to purchase_id",
                "alter table products rename to goods",
                "create view products as table goods",
                "alter table orders rename customer_id to buyer_id",
                "update items set purchase_id = 3 where id = 9");
        after("update goods set title = 'quill' where id = 1", "delete from items where id = 200");
        assertEqualTo(ORDERS_IN_SQL.replace("order_id", "purchase_id").replace("customer_id", "buyer_id"));

        sql("drop view products; create unlogged table products (like goods including all)");
        await(() -> state().progress().isBroken());
        assertThat(state().progress().problem().orElseThrow().text())
                .contains("a table that is not published has its name");
    }

    @Test
    void shouldNotBlameADefinitionForTheFailureOfTheOneThatItReplaces() throws Exception {
        build(ORDERS);
        sql("begin", "alter table items drop order_id");
        try (Connection observer = connect();
                Statement statement = observer.createStatement()) {
            await(() -> {
                try (ResultSet blockedBuilder = statement.executeQuery(
                        "select from pg_stat_activity where wait_event_type = 'Lock' and query like '%limit 0%'")) {
                    return blockedBuilder.next();
                }
            });
        }

        define(root("orders"), 0);
        sql("commit");

        await(() -> state().progress().isBroken() || !state().isBuilding());
        assertThat(state().progress().isBroken()).isFalse();
        assertEqualTo("select to_jsonb(o) from orders o");
    }

    @Test
    void shouldRemoveTheOldDocumentsOnlyIfTheirKeysAreVoid() throws Exception {
        build(ORDERS);

        define(root("orders"), 0);
        assertThat(after()).containsExactly("SCHEMA", "READ 1", "READ 2", "READ 3");

        define(root("customers"), 0);
        assertThat(after()).containsExactly("SCHEMA", "READ 1", "READ 2", "DELETE 3");

        submit(new DocumentCommand.RemoveDocuments(1, NAME));
        await(() -> read(view -> view.tables(1))
                .named(new TableName("documents", NAME))
                .orElseThrow()
                .isDropped());
        sql("delete from customers where id = 2");
        awaitSource();
        define(root("customers"), 0);
        assertThat(after()).containsExactly("SCHEMA", "TRUNCATE", "READ 1");
    }

    @Test
    void shouldLearnWhatReadersHaveIfAReleaseHasNotStoredIt() throws Exception {
        build(ORDERS);
        stopLeader();
        forgetSentDocuments();

        startLeader();
        await(() -> state().progress().sent().isComplete());

        assertThat(after()).doesNotContain("TRUNCATE");
        assertThat(after("update customers set name = 'Cy' where id = 1")).containsExactly("UPDATE 1");
        assertThat(text(lastDocument().changes())).isEqualTo("{\"customers\":{\"id\":1,\"name\":\"Ada\"}}");
        assertThat(after("delete from orders where id = 2")).containsExactly("DELETE 2");
        assertThat(text(lastDocument().record())).contains("Bo", "pen");
    }

    /** Stores the progress as it was below feature level 7. */
    private void forgetSentDocuments() {
        DocumentProgress was = state().progress();
        DocumentProgress old = new DocumentProgress(
                was.token() + 1,
                was.revision(),
                was.position(),
                was.linkSet(),
                was.shape(),
                was.mustTruncate(),
                was.scans(),
                was.oversized(),
                was.problem(),
                DocumentProgress.Sent.NONE,
                was.timer());
        submit(new DocumentCommand.AppendDocuments(1, NAME, state().id(), was.token(), old, List.of(), new byte[0]));
    }

    private ChangeEvent lastDocument() {
        return events().stream()
                .filter(event -> event.subject().derived())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    @Test
    void shouldDeleteTheDocumentsOfRewrittenKeys() throws Exception {
        sql("drop table items");
        build(root("orders"));

        List<String> sent =
                after("alter table orders alter id type int using id + 2", "update orders set note = 'n' where id = 5");

        assertThat(sent).contains("DELETE 1", "DELETE 2").doesNotContain("TRUNCATE");
        assertEqualTo("select to_jsonb(o) from orders o");
    }

    @Test
    void shouldNoticeARewriteRightAfterTheFirstBuildOfANewTable() throws Exception {
        build(root("orders"));
        for (String table : List.of("first", "second", "third")) {
            sql("create unlogged table @ (id int primary key); insert into @ values (1); alter table @ set logged"
                    .replace("@", table));
            define(root(table), 0);
            await(() -> !state().isBuilding());

            after(
                    "alter table @ alter id type int using id + 1".replace("@", table),
                    "insert into " + table + " values (3)");

            assertEqualTo("select to_jsonb(t) from " + table + " t");
        }
    }

    @Test
    void shouldJoinOnlyTheRowsOfACondition() throws Exception {
        DocumentTree all = many("items", "order_id", "id");
        build(root(
                "orders",
                new DocumentTree(
                        "items",
                        all.table(),
                        List.of("id"),
                        true,
                        all.on(),
                        List.of(),
                        Optional.of(SqlCondition.of("product_id = 1 and not id > 100")),
                        Optional.empty())));

        assertThat(after("update items set product_id = 3 - product_id")).containsExactly("UPDATE 1");
        assertEqualTo("""
    select to_jsonb(o) || jsonb_build_object('items',
      array(select jsonb_build_object('id', id) from items where order_id = o.id and product_id = 1 and id <= 100)) from orders o""");
    }

    @ParameterizedTest
    @CsvSource({
        "create table heirs () inherits (products), inherit",
        "alter table customers drop constraint customers_pkey cascade, unique"
    })
    void shouldStopAtAJoinThatWouldLoseRows(String migration, String reason) throws Exception {
        sql("alter table customers replica identity full");
        build(ORDERS);

        sql(migration, "update orders set note = 'n'");

        await(() -> state().progress().isBroken());
        assertThat(state().progress().problem().orElseThrow().text()).contains(reason);
    }

    @Test
    void shouldShowOnlyWhatThePublicationSends() throws Exception {
        build(ORDERS, "for table orders where (id < 3), customers (id), items where (id <> 9), products");

        after(
                "update items set id = 8 where id = 9",
                "update items set id = 9 where id = 10",
                "update orders set id = 7 where id = 2");

        assertThat(documents()).containsExactly("""
                {"id":1,"customer_id":1,"note":null,"customers":{"id":1},\
                "items":[{"id":8,"order_id":1,"product_id":2,"products":{"id":2,"title":"ink"}}]}""");
        sql("alter publication penstock drop table products");
        await(() -> state().progress().isBroken());
        after("update products set title = 'unseen'", "alter publication penstock add table products");
        assertThat(documents()).singleElement().asString().contains("unseen");

        sql("alter publication penstock set (publish = 'insert')");
        await(() -> state().progress().isBroken());
        after(
                "update products set title = 'unsent'",
                "alter publication penstock set (publish = 'insert, update, delete, truncate')");
        assertThat(documents()).singleElement().asString().contains("unsent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFollowPartitionsAndTheirRows(boolean viaRoot) throws Exception {
        sql("""
            drop table items, orders;
            create table orders(id int primary key, customer_id int) partition by range (id);
            create table old_orders partition of orders for values from (0) to (3);
            create table new_orders partition of orders default;
            create table items(id int primary key, order_id int, product_id int) partition by range (id);
            create table old_items partition of items for values from (0) to (100);
            insert into orders values (1, 1), (2, 2), (3, 1);
            insert into items values (1, 1, 1), (2, 3, 2)
            """);
        build(
                ORDERS,
                "for table orders, items, customers, products with (publish_via_partition_root = " + viaRoot + ")");

        assertThat(after(
                        "create table new_items partition of items default",
                        "update items set id = 100, order_id = 2 where id = 1"))
                .containsExactlyInAnyOrder("UPDATE 1", "UPDATE 2");
        after("alter table items detach partition old_items", "update customers set name = 'Cy' where id = 2");
        assertEqualTo(ORDERS_IN_SQL);
        assertThat(after("truncate old_orders", "update customers set name = 'Di' where id = 2"))
                .containsExactlyInAnyOrder("DELETE 1", "DELETE 2");
        assertEqualTo(ORDERS_IN_SQL);

        after("""
            create table filled (like items including all); insert into filled values (7, 3, 1);
            alter table items attach partition filled for values from (0) to (100)
            """, "update customers set name = 'Ed' where id = 2");
        assertEqualTo(ORDERS_IN_SQL);
        after("insert into items values (8, 3, 1)");
        sql("""
            alter table items detach partition filled; update filled set product_id = 2;
            alter table items attach partition filled for values from (0) to (100)
            """);
        await(() -> documents().stream().anyMatch(document -> document.contains("ink")));
        assertEqualTo(ORDERS_IN_SQL);
    }

    @Test
    void shouldBuildAgainAfterRetentionHasDeletedUnreadEventsAndAfterAGap() throws Exception {
        build(ORDERS);
        sql(
                "create table goods (like products including all); insert into goods table products; drop table products cascade");
        await(() -> state().progress().isBroken());
        sql("delete from orders where id = 1");
        awaitSource();
        submit(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)));
        submit(new RetentionCommand.Trim(1, 1_000));

        assertThat(after("alter table goods rename to products")).containsExactly("DELETE 1");

        stopLeader();
        sql(
                "select pg_terminate_backend(active_pid, 30000) from pg_replication_slots",
                "select pg_drop_replication_slot('penstock')",
                "update items set order_id = 3");
        startLeader();
        acceptGap();
        assertThat(after()).containsExactly("UPDATE 2", "UPDATE 3");
        after("delete from items");
        assertEqualTo(ORDERS_IN_SQL);
    }
}
