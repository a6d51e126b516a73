package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which rows a timer with a limit holds back, and what becomes of them. */
class OverdueRowsIT extends DocumentsTestBase {

    private static final String IMPORT =
            "insert into orders (id, note, at) select n, 'new', '2020-01-01Z' from generate_series(%d, %d) n";

    private void start(Duration limit) throws SQLException {
        sql(
                "alter table orders add at timestamptz",
                "update orders set at = '2020-01-01Z', note = 'new' where id = 1",
                "update orders set at = '2020-01-01Z', note = 'pending' where id = 2");
        Timer timer = new Timer(
                new Timer.Settings("at", 0, "UTC", false),
                EpochMicros.of(Instant.now()),
                TimerControl.NONE.withMaxOverdue(limit.toMillis()));
        assertThat(build(root("orders")
                        .timed(Optional.of(new DocumentTree.Condition("(\"note\" = 'new')", List.of("note"))), timer)))
                .isEmpty();
    }

    private void control(UnaryOperator<TimerControl> change) {
        DocumentTree root = state().definition().root();
        define(root.controlledBy(change.apply(root.control())), 0);
    }

    private OverdueRows held() {
        return state().progress().held();
    }

    private void awaitHorizon() {
        long now = EpochMicros.of(Instant.now());
        await(() -> state().progress().timer().orElseThrow().horizon() > now);
    }

    @Test
    void shouldHoldBackACorrectedTimeAMergedStatusAndAnImportUntilTheyAreFired() throws SQLException {
        start(Duration.ofDays(1));

        assertThat(after(
                        "update orders set at = at + '1 hour' where id = 1",
                        "update orders set note = 'new' where id = 2",
                        IMPORT.formatted(4, 7),
                        "update orders set at = now() - interval '23 hours', note = 'new' where id = 3"))
                .containsExactly("INSERT 3");
        assertThat(held().count()).isEqualTo(6);

        assertThat(after(
                        "delete from orders where id = 5",
                        "update orders set note = 'paid' where id = 6",
                        "update orders set at = now() where id = 7",
                        "update orders set customer_id = 1"))
                .containsExactly("INSERT 7");
        assertThat(held()).isEqualTo(new OverdueRows(0, 3, List.of("id=1", "id=2", "id=4"), 0));

        control(was -> was.firingHeld().firingHeld());
        await(() -> held().round() == 2);

        assertThat(after(IMPORT.formatted(8, 8))).containsExactly("INSERT 1", "INSERT 2", "INSERT 4");
        assertThat(held().keys()).containsExactly("id=8");
    }

    @Test
    void shouldNeverFireRowsThatWereDismissedOrGoneAtTheDecision() throws SQLException {
        start(Duration.ofDays(1));
        after(IMPORT.formatted(4, 5));
        control(TimerControl::dismissingHeld);
        await(() -> held().round() == 1);
        after(IMPORT.formatted(6, 7));
        after("truncate orders cascade", IMPORT.formatted(4, 6));

        control(TimerControl::firingHeld);
        await(() -> held().round() == 2);

        assertThat(after()).containsExactly("INSERT 6");
        assertThat(after(IMPORT.formatted(7, 7))).isEmpty();
        assertThat(held().keys()).containsExactly("id=7");
    }

    @Test
    void shouldCountEachRowOnceThroughNewLeaders() throws SQLException {
        start(Duration.ofDays(1));

        // Each of these keys has a page of its own, so one step is stored in several parts.
        sql(IMPORT.replace("select n,", "select 10 * n,").formatted(1, 20_000));
        await(() -> held().count() > 0);
        stopLeader();
        startLeader();

        assertThat(after()).isEmpty();
        assertThat(held().count()).isEqualTo(20_000);
    }

    @Test
    void shouldCountTheOldRowsThatFireUntilTheTimerGetsALimit() throws SQLException {
        start(Duration.ZERO);

        assertThat(after(
                        IMPORT.formatted(4, 5),
                        "update orders set at = now() - interval '6 days', note = 'new' where id = 3"))
                .containsExactlyInAnyOrder("INSERT 3", "INSERT 4", "INSERT 5");
        assertThat(held()).isEqualTo(new OverdueRows(0, 0, List.of(), 2));

        control(was -> was.withMaxOverdue(1_000));
        await(() -> held().fired() == 0);
        assertThat(after(IMPORT.formatted(6, 6))).isEmpty();
    }

    enum Outage {
        LEADER,
        PAUSE,
        GAP,
        BROKEN
    }

    @ParameterizedTest
    @EnumSource(Outage.class)
    void shouldHoldNothingBackBecauseOfAnOutage(Outage outage) throws SQLException {
        start(Duration.ofSeconds(1));
        switch (outage) {
            case LEADER, GAP -> stopLeader();
            case PAUSE -> control(was -> was.withPaused(true));
            case BROKEN -> {
                sql("alter table orders enable row level security");
                await(() -> state().progress().isBroken());
            }
        }
        if (outage == Outage.GAP) {
            sql(
                    "select pg_terminate_backend(active_pid, 30000) from pg_replication_slots",
                    "select pg_drop_replication_slot('penstock')");
        }
        sql(
                "insert into orders (id, note, at) values (4, 'new', now() + '0.5s'), (5, 'new', now() + '1s')",
                IMPORT.formatted(6, 6));
        Instant beyondTheLimit = Instant.now().plusMillis(2_500);
        await(() -> Instant.now().isAfter(beyondTheLimit));
        sql("update orders set customer_id = 1 where id = 4");
        assertThat(news()).isEmpty();

        switch (outage) {
            case LEADER, GAP -> startLeader();
            case PAUSE -> control(was -> was.withPaused(false));
            case BROKEN -> sql("alter table orders disable row level security");
        }
        if (outage == Outage.GAP) {
            acceptGap();
        }
        awaitHorizon();

        assertThat(after()).containsExactlyInAnyOrder("INSERT 4", "INSERT 5");
        assertThat(held().keys()).containsExactly("id=6");
        assertThat(after("insert into orders (id, note, at) values (7, 'new', '%s')"
                        .formatted(beyondTheLimit.minusMillis(1_500))))
                .isEmpty();
    }
}
