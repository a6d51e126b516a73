package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds the {@link OrderLaw} against random writes to each layout of a table whose primary key does not say what its deletes have. */
@Tag("slow")
class RowOrderIT {

    private static final List<String> WHOLE_ROW = List.of("id", "code", "n");
    private static final String PLAIN =
            "create table @ (id int not null, code int not null, n int, amount numeric, body text)";
    private static final String PARTITIONED = PLAIN + """
             partition by range (code);
            create table @_0 partition of @ for values from (0) to (3);
            create table @_1 (body text, amount numeric, n int, code int not null, id int not null);
            alter table @ attach partition @_1 for values from (3) to (9)""";

    @SuppressWarnings("ImmutableEnumChecker") // Its lists are immutable.
    enum Shape {
        WITHOUT_KEY(PLAIN + "; alter table @ replica identity full", WHOLE_ROW),
        FULL_PARTITIONS(
                PARTITIONED + "; alter table @_0 replica identity full; alter table @_1 replica identity full",
                WHOLE_ROW),
        KEYED_PARTITIONS(
                PARTITIONED + "; alter table @_0 add primary key (id); alter table @_1 add primary key (id)",
                List.of("id")),
        MIXED_PARTITIONS(
                PARTITIONED + "; alter table @_0 add primary key (id); alter table @_1 replica identity full",
                List.of("id")),
        OTHER_INDEX(
                PLAIN
                        + "; alter table @ add primary key (id), add constraint @_i unique (code); alter table @ replica identity using index @_i",
                List.of()),
        WIDER_INDEX(
                PLAIN
                        + "; alter table @ add primary key (id), add constraint @_i unique (id, code); alter table @ replica identity using index @_i",
                List.of());

        final String definition;

        /** The columns by which the consumer finds a row. There are none if the events must have a key. */
        final List<String> columns;

        Shape(String definition, List<String> columns) {
            this.definition = definition;
            this.columns = columns;
        }
    }

    private static InProcessCluster cluster;
    private static Api api;
    private static Database database;
    private static Source source;

    private final Dice dice = new Dice(Seed.VALUE);

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.own(1, TestPostgres.started(), new Schema.Notes());
        api = new Api(cluster);
        database = new Database(cluster.postgres(), "ordered", new Publication(true, false));
        database.execute("create table judge.body as select judge.large('') as large");
        source = new Source(api, "ordered");
        source.add(database);
    }

    @AfterAll
    static void stop() throws Exception {
        try (InProcessCluster _ = cluster) {
            api.send("DELETE", "sources/" + source.name, Map.of());
            database.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndWithTheRowsOfTheTable(Shape shape) throws Exception {
        String table = shape.name().toLowerCase(Locale.ROOT);
        OrderLaw consumer = create(table, shape.definition, shape.columns);

        int events = write(table, shape, 40);
        database.execute("alter table " + table + " add extra int default 1");
        events += write(table, shape, 20);
        database.execute("alter table " + table + " drop extra");
        events += write(table, shape, 20);
        consumer.handle(events);

        consumer.requireRows(database.rows(table), WHOLE_ROW);
        assertThat(consumer.mostHeld())
                .as("the messages that were handled at once")
                .isGreaterThan(1);
    }

    @Test
    void shouldNotBringDeletedRowsBackByAReplay() throws Exception {
        OrderLaw consumer = create("replayed", Shape.WITHOUT_KEY.definition, WHOLE_ROW);
        long start = source.end();
        consumer.handle(commit(List.of("insert into replayed select i, 0, 0 from generate_series(1, 10) i")));
        long until = source.end();
        consumer.handle(
                commit(List.of("update replayed set n = 1 where id <= 4", "delete from replayed where id <= 2")));

        consumer.forgetRows();
        api.post(
                "groups/replayed/replays",
                Map.of(
                        "start",
                        Map.of("offset", Long.toString(start)),
                        "until",
                        Map.of("offset", Long.toString(until)),
                        "changed_rows",
                        "to_present"));
        consumer.handle(16);

        consumer.requireRows(database.rows("replayed"), WHOLE_ROW);
    }

    @Test
    void shouldHandleEqualRowsAtOnceIfTheirTableCanOnlyGrow() throws Exception {
        OrderLaw consumer = create("growing", PLAIN, WHOLE_ROW);

        consumer.handle(commit(List.of("insert into growing select 1, 1 from generate_series(1, 20)")));

        assertThat(consumer.mostHeld()).isEqualTo(20);
    }

    @Test
    void shouldLetADeleteWaitForAnInsertFromBeforeItsTableHadAnIdentity() throws Exception {
        OrderLaw consumer = create("late", PLAIN, WHOLE_ROW);

        int events = commit(List.of("insert into late select i, 1 from generate_series(1, 20) i"));
        events += commit(List.of("alter table late replica identity full", "delete from late"));
        consumer.handle(events);

        consumer.requireRows(List.of(), WHOLE_ROW);
    }

    private OrderLaw create(String table, String definition, List<String> columns) throws Exception {
        database.execute((definition + "; alter publication penstock add table @").replace("@", table));
        source.catchUp(database);
        api.post(
                "groups",
                Map.of("name", table, "stream", source.name, "filter", Map.of("tables", List.of("public." + table))));
        return new OrderLaw(api, table, columns, dice);
    }

    private int write(String table, Shape shape, int statements) throws SQLException {
        String first =
                "insert into @ (id, code) select i, i from generate_series(0, 1) i where not exists (select from @ where i in (id, code))";
        return commit(Stream.concat(
                        Stream.of(first), Stream.generate(() -> draw(shape)).limit(statements))
                .map(sql -> sql.replace("@", table))
                .toList());
    }

    /** Returns the number of events. */
    private static int commit(List<String> statements) throws SQLException {
        int before = source.events.size();
        database.commit(statements);
        source.catchUp(database);
        return source.events.size() - before;
    }

    private String draw(Shape shape) {
        int id = dice.below(4);
        int code = dice.below(6);
        String n = dice.oneOf(List.of("null", "1"));
        String one =
                " where (tableoid, ctid) = (select tableoid, ctid from @ where id = " + dice.below(4) + " limit 1)";
        String unless = shape.columns.equals(WHOLE_ROW) ? "" : " and not exists (select from @ where %s)";
        return switch (dice.below(8)) {
            case 0, 1, 2 ->
                "insert into @ (id, code, n, amount, body) select %d, %d, %s, %s, %s where true"
                                .formatted(
                                        id,
                                        code,
                                        n,
                                        dice.oneOf(List.of("1.0", "1.00")),
                                        shape == Shape.WITHOUT_KEY ? "(select large from judge.body)" : "null")
                        + unless.formatted("id = " + id + " or code = " + code);
            case 3 -> "update @ set n = " + n + one;
            case 4 -> "update @ set id = " + id + one + unless.formatted("id = " + id);
            case 5 -> "update @ set code = " + code + one + unless.formatted("code = " + code);
            default -> "delete from @" + one;
        };
    }
}
