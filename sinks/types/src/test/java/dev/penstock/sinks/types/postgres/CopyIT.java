package dev.penstock.sinks.types.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Mode;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What events do to the copy of a table. */
class CopyIT {

    private static final String ONE = "{'id':1}";
    private static final String TWO = "{'id':2}";
    private static final String THREE = "{'id':3}";
    private static final String BODY = "['body']";

    @RegisterExtension
    final TestDestination db = new TestDestination();

    private final Script script = new Script();

    private PostgresSink open(Option... options) {
        return db.open(1, Mode.COPY, options);
    }

    @Test
    void shouldKeepUnchangedValuesAlsoWhenTheKeyChanges() throws SQLException {
        db.execute("create table docs (id int primary key, n int, body text not null)");
        PostgresSink sink = open();
        script.insert("docs", ONE, "{'id':1,'n':0,'body':'first'}").writeTo(sink);

        script.update("docs", ONE, "{'id':1,'n':1}", "{}", BODY)
                .update("docs", TWO, "{'id':2,'n':2}", ONE, BODY)
                .insert("docs", ONE, "{'id':1,'n':0,'body':'second'}")
                .update("docs", THREE, "{'id':3,'n':3}", TWO, BODY)
                .update("docs", ONE, "{'id':1,'n':4}", "{}", BODY)
                .writeTo(sink);

        assertThat(db.rows("docs")).containsExactly("(1,4,second)", "(3,3,first)");
    }

    /** A comparison asks twice if it has read a row again after a change of its key. */
    @Test
    void shouldFindARowEqualThatIsLookedUpTwiceAtOnce() throws SQLException {
        db.execute("create table docs (id text primary key, body text); insert into docs values ('1', 'same')");
        TableVersion version = new TableVersion(
                1,
                1,
                new TableName("public", "docs"),
                List.of(new TableColumn(1, "id", ColumnType.TEXT), new TableColumn(2, "body", ColumnType.TEXT)),
                List.of("id"));
        SinkEvent event = script.insert("docs", "{'id':'1'}", "{'id':'1','body':'same'}")
                .take()
                .get(0)
                .withVersion(Optional.of(version));

        try (Copy copy = new PostgresCopy(db.settings(db.server("postgres"), Mode.COPY), db.source)) {
            Copy.Row row = copy.rows(List.of(event)).get(0);

            assertThat(row.digests()).isNotEmpty();
            assertThat(copy.stored(List.of(row, row))).isEqualTo(Map.of(row.place(), row.digests()));
        }
    }

    @Test
    void shouldTakeUnchangedValuesOfAMissingRowFromTheSource() throws SQLException {
        db.execute("create table docs (id int primary key, n int, body text)");
        db.source.rows.put(Map.of("id", "1"), Map.of("body", "one"));
        db.source.rows.put(Map.of("id", "3"), Map.of("body", "three"));

        script.update("docs", ONE, "{'id':1,'n':1}", "{}", BODY)
                .update("docs", THREE, "{'id':3,'n':2}", TWO, BODY)
                .update("docs", "{'id':4}", "{'id':4,'n':3}", "{}", BODY)
                .writeTo(open());

        assertThat(db.rows("docs")).containsExactly("(1,1,one)", "(3,2,three)");
    }

    @Test
    void shouldEqualAModelAfterRandomChangesOfFewRowsInTwoTables() throws SQLException {
        db.execute("create table t0 (a int, b text, n int, body text not null, primary key (b, a));"
                + " create table t1 (like t0 including all)");
        PostgresSink sink = open(Option.APPLY_TRUNCATES);
        Random random = new Random(36);
        List<Map<Integer, String>> models = List.of(new HashMap<>(), new HashMap<>());

        for (int n = 1; n <= 600; n++) {
            int table = random.nextInt(2);
            changeAtRandom("t" + table, models.get(table), n, random);
            if (n % 60 == 0) {
                script.writeTo(sink);
                for (int t = 0; t < 2; t++) {
                    assertThat(db.rows("t" + t))
                            .containsExactlyInAnyOrderElementsOf(models.get(t).entrySet().stream()
                                    .map(row -> "(" + row.getKey() / 3 + ",k" + row.getKey() % 3 + "," + row.getValue()
                                            + ")")
                                    .toList());
                }
            }
        }
    }

    private void changeAtRandom(String table, Map<Integer, String> model, int n, Random random) {
        int id = random.nextInt(12);
        int other = random.nextInt(12);
        int choice = random.nextInt(100);
        String old = model.remove(id);
        int to = old != null && choice < 30 && !model.containsKey(other) ? other : id;
        String key = "{'a':" + to / 3 + ",'b':'k" + to % 3 + "'";
        String changes = to == id ? "{}" : "{'a':" + id / 3 + ",'b':'k" + id % 3 + "'}";
        if (choice == 99) {
            script.truncate(table);
            model.clear();
        } else if (old != null && choice > 80) {
            script.delete(table, key + "}", key + "}");
        } else if (old != null && random.nextBoolean()) {
            script.update(table, key + "}", key + ",'n':" + n + "}", changes, BODY);
            model.put(to, n + old.substring(old.indexOf(',')));
        } else {
            String record = key + ",'n':" + n + ",'body':'b" + n + "'}";
            script.add(old == null ? Action.INSERT : Action.UPDATE, table, key + "}", record, changes, "[]");
            model.put(to, n + ",b" + n);
        }
    }

    @Test
    void shouldWriteManyNewRowsAlikeWhetherOrNotSomeExist() throws SQLException {
        db.execute("create table fresh (id int generated always as identity primary key, \"a?\" text, b text, c bytea,"
                + " twice int generated always as (id * 2) stored); create table partly (like fresh including all);"
                + " insert into partly overriding system value values (77, 'old')");
        String text = "\\\\N\\t\\r\\n\\\\.\\n\u00eb";

        for (int id = 1; id <= 100; id++) {
            for (String table : List.of("fresh", "partly")) {
                String key = "{'id':" + id;
                script.insert(table, key + "}", key + ",'a?':'" + text + "','b':null,'c':'\\\\x00','twice':0}");
            }
        }
        script.writeTo(open());

        assertThat(db.rows("fresh")).hasSize(100).isEqualTo(db.rows("partly"));
        assertThat(db.query("select distinct \"a?\" from fresh where b is null and c = '\\x00' and twice = 2 * id"))
                .containsExactly("\\N\t\r\n\\.\n\u00eb");
    }

    @Test
    void shouldTakeKeysToBeEqualIfPostgresDoes() throws SQLException {
        db.execute("create table prices (id numeric primary key, n int)");

        script.insert("prices", "{'id':'5'}", "{'id':'5','n':1}")
                .update("prices", "{'id':'10.0'}", "{'id':'10.0','n':2}", "{'id':'5'}", "[]")
                .delete("prices", "{'id':'10.0'}", "{'id':'10.0'}")
                .insert("prices", "{'id':'10'}", "{'id':'10','n':3}")
                .update("prices", "{'id':'10.00'}", "{'id':'10.00','n':4}", "{'id':'10'}", "[]")
                .insert("prices", "{'id':'1'}", "{'id':'1','n':5}")
                .writeTo(open());

        assertThat(db.rows("prices")).containsExactly("(1,5)", "(10.00,4)");
    }

    @Test
    void shouldFindRowsByTheIndexThatIsTheReplicaIdentity() throws SQLException {
        db.source.define("users", List.of("id"), "id:integer", "email:text");
        db.source.tables.compute(
                "users", (name, table) -> new Source.Table(table.columns(), List.of("id"), List.of("email"), false));
        PostgresSink sink = open(Option.CREATE_TABLES);
        script.insert("users", ONE, "{'id':1,'email':'a'}")
                .insert("users", THREE, "{'id':3,'email':'b'}")
                .writeTo(sink);

        script.update("users", TWO, "{'id':2,'email':'a'}", "{}", "[]")
                .delete("users", "{'email':'b'}", "{'email':'b'}")
                .writeTo(sink);

        assertThat(db.rows("users")).containsExactly("(2,a)");
    }

    @Test
    void shouldChangeOneOfEqualRowsOfATableWithoutAKey() throws SQLException {
        db.execute("create table visits (page text, data json)");
        String visit = "{'page':null,'data':{'a': 1}}";
        PostgresSink sink = open();

        script.insert("visits", "", visit)
                .insert("visits", "", visit)
                .insert("visits", "", visit)
                .update("visits", "", "{'page':'home','data':{'a': 1}}", "{'page':null}", "[]")
                .delete("visits", "", visit)
                .writeTo(sink);
        Outcome missing =
                script.delete("visits", "", "{'page':'other','data':null}").failAt(0, sink);

        assertThat(db.query("select coalesce(page, '-') from visits")).containsExactlyInAnyOrder("-", "home");
        assertThat(missing.fault()).isEqualTo(Outcome.Fault.EVENT);
    }

    @Test
    void shouldWriteIdentityColumnsAndLeaveGeneratedOnesToPostgres() throws SQLException {
        db.execute("create table items (id int generated always as identity primary key, n int,"
                + " twice int generated always as (n * 2) stored, own text default 'own')");
        PostgresSink sink = open();
        script.insert("items", "{'id':7}", "{'id':7,'n':1,'twice':0}")
                .insert("items", ONE, "{'id':1,'n':1,'twice':0}")
                .writeTo(sink);

        script.update("items", "{'id':7}", "{'id':7,'n':2,'twice':0}", "{}", "[]")
                .update("items", TWO, "{'id':2,'n':3,'twice':0}", ONE, "[]")
                .writeTo(sink);

        assertThat(db.rows("items")).containsExactly("(2,3,6,own)", "(7,2,4,own)");
    }

    @Test
    void shouldSwapValuesOfAnotherUniqueIndex() throws SQLException {
        db.execute("create table seats (id int primary key, seat text unique);"
                + " insert into seats values (1, 'a'), (2, 'b')");

        script.update("seats", ONE, "{'id':1,'seat':'aside'}", "{}", "[]")
                .update("seats", TWO, "{'id':2,'seat':'a'}", "{}", "[]")
                .update("seats", ONE, "{'id':1,'seat':'b'}", "{}", "[]")
                .writeTo(open());

        assertThat(db.rows("seats")).containsExactly("(1,b)", "(2,a)");
    }

    @Test
    void shouldTryARowAgainThatAForeignKeyRefusesUnlessTriggersAreSkipped() throws SQLException {
        db.execute("create table parents (id int primary key); insert into parents values (1);"
                + " create table children (id int primary key,"
                + " parent int references parents on delete cascade on update cascade);"
                + " insert into children values (1, 1)");

        Outcome orphan = script.update("parents", TWO, TWO, ONE, "[]")
                .insert("children", TWO, "{'id':2,'parent':9}")
                .failAt(1, open());
        script.insert("children", THREE, "{'id':3,'parent':9}").writeTo(open(Option.SKIP_TRIGGERS));

        assertThat(orphan.fault()).isEqualTo(Outcome.Fault.EVENT);
        assertThat(orphan.reason()).contains("foreign key", "children_parent_fkey");
        assertThat(db.rows("children")).containsExactly("(1,2)", "(3,9)");
    }

    @Test
    void shouldTruncateOnlyOnRequestAndInItsPlace() throws SQLException {
        db.execute("create table orders (id int primary key); create table lines (id int references orders)");

        script.insert("orders", ONE, ONE).truncate("orders").writeTo(open());
        assertThat(db.rows("orders")).containsExactly("(1)");

        script.insert("orders", TWO, TWO)
                .insert("lines", "", TWO)
                .truncate("lines")
                .truncate("orders")
                .add(Action.MESSAGE, "", "", "{'prefix':'p'}", "{}", "[]")
                .insert("orders", THREE, THREE)
                .writeTo(open(Option.APPLY_TRUNCATES));
        assertThat(db.rows("orders")).containsExactly("(3)");
        assertThat(db.rows("lines")).isEmpty();
    }

    @Test
    void shouldCreateTablesAndColumnsWhoseNamesHaveOddCharacters() throws SQLException {
        String table = "o\"; drop table x; -- ?{fn}";
        db.source.define(table, List.of("i\"d?"), "i\"d?:bigint", "select:other.mood");
        PostgresSink sink = open(Option.CREATE_TABLES);
        script.insert(table, "{'i\\'d?':1}", "{'i\\'d?':1,'select':'sad'}").writeTo(sink);

        db.source.define(table, List.of("i\"d?"), "i\"d?:bigint", "$1 \\:numeric(5,2)");
        script.update(table, "{'i\\'d?':2}", "{'i\\'d?':2,'$1 \\\\':'1.50','dropped':true}", "{'i\\'d?':1}", "[]")
                .writeTo(sink);

        assertThat(db.rows(TableName.quoted(table))).containsExactly("(2,sad,1.50,true)");
        assertThat(db.query("select format_type(atttypid, atttypmod) from pg_attribute join pg_class c on c.oid ="
                        + " attrelid where relname like 'o\"%' and relkind = 'r' and attnum > 0 order by attnum"))
                .containsExactly("bigint", "text", "numeric(5,2)", "text");
    }

    @Test
    void shouldNotCastToTheFormerTypeOfAColumn() throws SQLException {
        db.execute("create table orders (id int primary key, due date)");
        PostgresSink sink = open();
        script.insert("orders", ONE, "{'id':1,'due':null}").writeTo(sink);

        db.execute("alter table orders alter due type timestamp");
        script.insert("orders", TWO, "{'id':2,'due':'2026-01-02T03:04:05'}").writeTo(sink);

        assertThat(db.rows("orders")).containsExactly("(1,)", "(2,\"2026-01-02 03:04:05\")");
    }

    @Test
    void shouldNoticeThatATableWasAltered() throws SQLException {
        db.execute("create table orders (id int primary key)");
        PostgresSink sink = open();
        script.insert("orders", ONE, ONE).writeTo(sink);

        db.execute("alter table orders alter id type bigint, add note text");
        script.insert("orders", "{'id':5000000000}", "{'id':5000000000}")
                .insert("orders", TWO, "{'id':2,'note':'new'}")
                .writeTo(sink);

        assertThat(db.rows("orders")).containsExactly("(1,)", "(2,new)", "(5000000000,)");
    }

    @Test
    void shouldNotReadAnErrorThatQuotesALargeValue() throws SQLException {
        db.execute("create table docs (id int primary key, n int)");
        PostgresSink sink = open();

        Outcome quoted = script.insert("docs", ONE, "{'id':1,'n':'" + "x".repeat(3_000_000) + "'}")
                .failAt(0, sink);
        script.insert("docs", TWO, "{'id':2,'n':2}").writeTo(sink);

        assertThat(quoted.fault()).isEqualTo(Outcome.Fault.BATCH_SIZE);
        assertThat(quoted.reason()).contains("limit of 1 MiB");
        assertThat(db.rows("docs")).containsExactly("(2,2)");
    }
}
