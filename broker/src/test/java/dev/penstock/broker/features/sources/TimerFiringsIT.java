package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Timer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which rows a timer fires, in the cases that its seeded judge does not draw. */
class TimerFiringsIT extends DocumentsTestBase {
    private static final Instant START = Instant.parse("2021-01-01T00:00:00Z");

    private static DocumentTree timer(Duration offset, String zone, boolean firesOverdue) {
        return root("orders", one("customers", "id", "customer_id"))
                .timed(
                        Optional.empty(),
                        new Timer(
                                new Timer.Settings("at", offset.toMillis(), zone, firesOverdue),
                                EpochMicros.of(START)));
    }

    /** The first order is overdue, and the second has become due before the builder starts. */
    private void start() throws SQLException {
        sql(
                "alter table orders add at timestamp",
                "update orders set at = '2020-06-01 10:11:12.345' where id = 1",
                "update orders set at = '2021-06-01 10:11:12.678' where id = 2");
        assertThat(build(timer(Duration.ZERO, "UTC", false))).containsExactly("INSERT 2");
    }

    private List<String> fired(String... statements) throws SQLException {
        return after(statements).stream()
                .filter(event -> !event.equals("SCHEMA"))
                .toList();
    }

    @Test
    void shouldFireOverdueRowsOnlyWhenAskedAndNoRowAgainForAnotherOffset() throws SQLException {
        start();
        assertThat(fired("update orders set note = 'x'", "update customers set name = 'Cy'"))
                .isEmpty();
        assertThat(fired("update orders set at = '2019-01-01' where id = 3")).containsExactly("INSERT 3");

        define(timer(Duration.ofHours(1), "UTC", true), 0);
        assertThat(fired()).containsExactly("INSERT 1");
        assertThat(documents())
                .anyMatch(json -> json.endsWith(
                        "\"_due_at\":\"2020-06-01T11:11:12.345+00:00\",\"customers\":{\"id\":1,\"name\":\"Cy\"}}"));

        define(timer(Duration.ofHours(2), "UTC", true), 0);
        assertThat(fired("update orders set note = 'y'")).isEmpty();
    }

    @Test
    void shouldNotFireAgainWhenAMigrationConvertsTimesOrKeys() throws SQLException {
        start();
        await(() -> state().progress().timer().orElseThrow().wallMillis() > 0);
        assertThat(
                        fired(
                                "insert into orders (id, at) values (4, '2022-01-01 01:02:03'); alter table orders alter at type timestamptz(0) using at at time zone 'Asia/Kathmandu'"))
                .containsExactly("INSERT 4");
        assertThat(fired("alter table orders alter at type date", "update orders set note = 'x'"))
                .isEmpty();
        assertThat(fired(
                        "alter table orders drop constraint orders_pkey cascade, add shop int default 7, add primary key (id, shop)",
                        "update orders set note = 'y'"))
                .isEmpty();
        assertThat(fired("update orders set at = '2023-01-01' where id = 2")).containsExactly("INSERT 2,7");
    }

    @Test
    void shouldNotFireAgainWhenAFormWritesATimeBackWithoutItsFraction() throws SQLException {
        start();
        String exact = "update orders set at = '2022-01-01 01:02:03.456789' where id = 3";
        assertThat(fired(exact)).containsExactly("INSERT 3");

        for (String unit : List.of("millisecond", "second", "minute")) {
            assertThat(fired("update orders set at = date_trunc('" + unit + "', at)"))
                    .isEmpty();
        }

        assertThat(fired(exact)).isEmpty();
        assertThat(fired("update orders set at = at + '1 microsecond' where id = 3"))
                .containsExactly("INSERT 3");
    }

    @Test
    void shouldGoOnAfterAMigrationWhileAnotherTransactionIsOpen() throws SQLException {
        start();
        try (Connection other = connect();
                Statement open = other.createStatement()) {
            open.execute("begin; update products set title = 'open'");
            assertThat(fired("alter table orders add extra int", "update orders set at = '2022-01-01' where id = 3"))
                    .containsExactly("INSERT 3");
        }
    }

    @Test
    void shouldFireWhatAGapHasHiddenAndForgetDeletedRows() throws SQLException {
        start();
        stopLeader();
        sql(
                "select pg_terminate_backend(active_pid, 30000) from pg_replication_slots",
                "select pg_drop_replication_slot('penstock')",
                "insert into orders (id, at) values (4, '2019-01-01')");
        startLeader();
        acceptGap();
        assertThat(fired()).containsExactly("INSERT 4");

        assertThat(fired("delete from orders")).isEmpty();
        List<Long> pages = read(view -> view.pages(state().progress().sent().set(), 0, 10));
        assertThat(pages).isEmpty();
    }

    /** The offset lets the horizon cross a change of the clocks, with more rows of one time than a page has. */
    @ParameterizedTest
    @CsvSource({"2020-03-29, 02:00:00.01, 03:00:00.7", "2020-10-25, 02:00:00.01, 02:00:00.7"})
    void shouldFireLocalTimesAroundAChangeOfTheClocks(String day, String many, String one) throws SQLException {
        sql(
                "alter table orders add at timestamp",
                "insert into orders (id, at) select n, '%s %s' from generate_series(10, 10019) n".formatted(day, many),
                "insert into orders (id, at) values (4, '%1$s %2$s'), (5, '%1$s 02:00:01'), (6, '%1$s 02:30'), (7, '0001-01-01'), (8, '294276-12-31')"
                        .formatted(day, one));
        Instant change = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
        List<String> all = new ArrayList<>(
                build(timer(Duration.between(Instant.parse(day + "T01:00:00Z"), change), "Europe/Berlin", false)));

        await(() -> state().progress().timer().orElseThrow().horizon() > EpochMicros.of(change.plusSeconds(1)));
        all.addAll(news());
        assertThat(all).hasSize(10_012).contains("INSERT 4", "INSERT 5");
        assertThat(documents()).hasSize(10_012);
    }
}
