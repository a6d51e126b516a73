package dev.penstock.broker.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.Build;
import dev.penstock.base.alerts.Alert;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.Latencies;
import dev.penstock.broker.engine.delivery.MessageCounts;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.copies.Copies;
import dev.penstock.broker.features.groups.stats.TableEvents;
import dev.penstock.broker.features.health.DocumentScenes;
import dev.penstock.broker.node.metrics.NodeMetrics.Lane;
import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {

    private boolean diskFull;
    private Samples.Raft raft = new Samples.Raft(true, true, 4, 120, 121, 1, List.of("n3"), 1_900_000_000);
    private Samples.Http http = new Samples.Http(
            Map.of("connections", 3L, "body_bytes", 0L), Map.of("scope", 4L), 7, 5, 2, 1, 1024, 2048, 0, 0);
    private final List<Samples.Source> sources = new ArrayList<>();
    private final List<Samples.Stream> streams = new ArrayList<>();
    private final List<Samples.Group> groups = new ArrayList<>();
    private final List<Alert> alerts = new ArrayList<>(List.of(alert(Subject.Kind.NODE, "n3")));
    private final NodeMetrics metrics = new NodeMetrics(
            "c1",
            "n1",
            new Build("0.1.0", "1a2b3c4d"),
            new Samples(
                    () -> raft,
                    () -> sources,
                    () -> streams,
                    () -> groups,
                    () -> http,
                    () -> 1_000_000,
                    () -> diskFull,
                    () -> alerts));

    @AfterEach
    void close() {
        metrics.close();
    }

    private List<String> lines() {
        return metrics.scrape().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private static Alert alert(Subject.Kind kind, String name) {
        return new Alert(
                "some_code", Severity.WARNING, new Subject(kind, name), 0, Failure.of("Its cause."), "Its fix.");
    }

    @Test
    void shouldShowEachAlertOnceWhileItLasts() {
        alerts.add(alert(Subject.Kind.GROUP, "c1"));
        alerts.add(alert(Subject.Kind.CLUSTER, "c1"));
        assertThat(lines())
                .filteredOn(line -> line.startsWith("penstock_alert"))
                .containsExactlyInAnyOrder(
                        "penstock_alert{code=\"some_code\",severity=\"warning\",subject=\"n3\"} 1.0",
                        "penstock_alert{code=\"some_code\",severity=\"warning\",subject=\"c1\"} 1.0");

        alerts.clear();

        assertThat(lines()).noneMatch(line -> line.startsWith("penstock_alert"));
    }

    private static Optional<BackupStatus> backups(Optional<String> newest, boolean noGap) {
        return Optional.of(new BackupStatus(
                "/backups",
                1_000,
                noGap,
                newest,
                5_000,
                "",
                List.of(new BackupStatus.Source("main", true, 7, 9, false)),
                "",
                Optional.empty(),
                List.of()));
    }

    @Test
    void shouldShowTheTimeOfABackupOnlyIfThereIsOne() {
        metrics.watchBackups(() -> backups(Optional.of("newest"), true));
        assertThat(lines())
                .contains(
                        "penstock_backup_timestamp_seconds 5.0", "penstock_backup_held_wal_bytes{source=\"main\"} 7.0");

        metrics.watchBackups(() -> backups(Optional.empty(), false));

        assertThat(lines()).noneMatch(line -> line.startsWith("penstock_backup"));
    }

    @Test
    void shouldForgetDeletedWebhooks() {
        for (int i = 0; i < 101; i++) {
            metrics.webhooks().sent("hook" + i, ServedSinks.attempt(0, 1, 200));
        }
        metrics.webhooks().existing(Set.of("hook1", "new"), Set.of());
        metrics.webhooks().sent("new", ServedSinks.attempt(0, 1, 200));

        assertThat(lines())
                .anyMatch(line -> line.contains("webhook=\"new\""))
                .anyMatch(line -> line.contains("webhook=\"hook1\""))
                .noneMatch(line -> line.contains("webhook=\"hook2\""));
    }

    @Test
    void shouldCountTheEventsOfSinksAndForgetDeletedOnes() {
        metrics.sinks().sent("kept", batch(3, 2, 1, 20));
        metrics.sinks().sent("deleted", batch(3, 0, 0, 20));
        metrics.sinks().existing(Set.of("kept"), Set.of());

        assertThat(lines())
                .anyMatch(line -> line.matches("penstock_sink_events_total.*outcome=\"rejected\",sink=\"kept\"} 2.0"))
                .noneMatch(line -> line.contains("sink=\"deleted\""));
    }

    @Test
    void shouldShowEveryMetricOfThePageUnderItsName() {
        // given
        sources.add(new Samples.Source("main", true, false, 10, 4096, true, 2.5, 3, 1, 2, 500, 60, 7, 9000, 1.5));
        metrics.watchWorkers(() -> List.of(new Worker.Lag(new Worker(Worker.Kind.SOURCE, "main"), 500)));
        streams.add(new Samples.Stream("main", 9, 100, 3, 12));
        groups.add(new Samples.Group("workers", 12, 3, 1, 2, 4.5, 6, 5, 8, 7, 9, true, true));
        metrics.countWith(
                () -> Activities.Counts.NONE, () -> Map.of(new TableEvents.Table("main", "public.orders"), 1L));
        metrics.watchDocuments(
                () -> List.of(DocumentScenes.documents(Optional.empty(), List.of()), DocumentScenes.timer(false)));
        metrics.watchCopies(() -> List.of(Copies.filling()));
        metrics.watchBackups(() -> backups(Optional.of("newest"), true));
        metrics.sinks().sent("copy", batch(1, 0, 0, 20));
        metrics.sinks().existing(Set.of("copy"), Set.of("copy"));
        metrics.committed(Lane.APPEND, 1);
        metrics.undecided(Lane.APPEND, "unknown");
        metrics.answered("receive", 200, 1);
        metrics.sent("committed", 3, 1);
        metrics.webhooks().sent("hook", ServedSinks.attempt(0, 1, 500));
        metrics.webhooks().existing(Set.of("hook"), Set.of("hook"));

        // when
        TreeSet<String> shown = new TreeSet<>();
        String prefix = "# TYPE ";
        metrics.scrape()
                .lines()
                .filter(line -> line.startsWith(prefix + "penstock_"))
                .forEach(line -> shown.add(line.substring(prefix.length())));
        shown.removeIf(line -> line.contains("_seconds_max "));

        // then
        TreeSet<String> promised = new TreeSet<>();
        for (Metric metric : Metric.values()) {
            promised.add(metric.prometheusName() + " " + metric.kind().word());
        }
        assertThat(shown).isEqualTo(promised);
    }

    @Test
    void shouldShowTheCountsOfGroupsAndTables() {
        Latencies latencies = new Latencies();
        List.of(-5L, 10_000L, 10_001L, 200_000_000_000L).forEach(latencies::add);
        MessageCounts counts = new MessageCounts(7, 4, 2, 1, latencies);
        groups.add(new Samples.Group("a", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, true));
        groups.add(new Samples.Group("idle", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, true));

        metrics.countWith(
                () -> new Activities.Counts(counts.plus(counts), Map.of("a", counts)),
                () -> Map.of(new TableEvents.Table("main", "public.\"a\\\nb\""), 3L));

        assertThat(lines())
                .contains(
                        "penstock_group_delivered_messages_total{group=\"a\"} 7",
                        "penstock_group_acknowledged_messages_total{group=\"a\"} 4",
                        "penstock_group_redelivered_messages_total{group=\"a\"} 2",
                        "penstock_group_dead_messages_total{group=\"a\"} 1",
                        "penstock_group_dead_messages_total{group=\"idle\"} 0",
                        "penstock_group_commit_to_ack_seconds_bucket{group=\"a\",le=\"0.002\"} 1",
                        "penstock_group_commit_to_ack_seconds_bucket{group=\"a\",le=\"0.01\"} 2",
                        "penstock_group_commit_to_ack_seconds_bucket{group=\"a\",le=\"3600.0\"} 3",
                        "penstock_group_commit_to_ack_seconds_bucket{group=\"a\",le=\"+Inf\"} 4",
                        "penstock_commit_to_ack_seconds_count 8",
                        "penstock_table_events_total{stream=\"main\",table=\"public.\\\"a\\\\\\nb\\\"\"} 3");
    }

    @Test
    void shouldShowRaft() {
        assertThat(lines())
                .contains(
                        "penstock_node{cluster=\"c1\",commit=\"1a2b3c4d\",feature_level=\"" + Feature.LATEST_LEVEL
                                + "\",node=\"n1\",version=\"0.1.0\"} 1.0",
                        "penstock_raft_leader 1.0",
                        "penstock_raft_leader_known 1.0",
                        "penstock_raft_term 4.0",
                        "penstock_raft_applied_index 120.0",
                        "penstock_raft_commit_index 121.0",
                        "penstock_feature_level 1.0",
                        "penstock_member_behind{member=\"n3\"} 1.0",
                        "penstock_disk_free_bytes 1000000.0");
        raft = new Samples.Raft(false, false, 5, 120, 121, 2, List.of(), 0);
        assertThat(lines())
                .contains("penstock_raft_leader 0.0", "penstock_raft_leader_known 0.0", "penstock_raft_term 5.0")
                .noneMatch(line -> line.startsWith("penstock_member_behind{"));
    }

    @Test
    void shouldShowSourcesAndLeaveOutWhatIsUnknown() {
        // given
        sources.add(new Samples.Source("main", true, false, 10, 4096, true, 2.5, 3, 1, 2, 500, 60, 7, 9000, 1.5));
        metrics.watchWorkers(() -> List.of(new Worker.Lag(new Worker(Worker.Kind.SOURCE, "main"), 500)));
        sources.add(new Samples.Source("other", false, true, 0, -1, false, -1, 0, 0, 0, 0, 0, 0, 0, 0));

        // then
        assertThat(lines())
                .contains(
                        "penstock_source_up{source=\"main\"} 1.0",
                        "penstock_source_up{source=\"other\"} 0.0",
                        "penstock_source_stopped{source=\"other\"} 1.0",
                        "penstock_worker_lag_seconds{kind=\"source\",name=\"main\"} 0.5",
                        "penstock_source_lag_bytes{source=\"main\"} 10.0",
                        "penstock_source_lag_seconds{source=\"main\"} 0.5",
                        "penstock_source_retained_wal_bytes{source=\"main\"} 4096.0",
                        "penstock_source_seen_age_seconds{source=\"main\"} 2.5",
                        "penstock_source_stalled{source=\"main\"} 1.0",
                        "penstock_source_largest_event_bytes{source=\"main\"} 9000.0",
                        "penstock_source_yielded_seconds{source=\"main\"} 1.5",
                        "penstock_source_tables{source=\"main\"} 3.0",
                        "penstock_source_uncovered_tables{source=\"main\"} 1.0",
                        "penstock_source_values_as_text{source=\"main\"} 7.0",
                        "penstock_source_running_backfills{source=\"main\"} 2.0",
                        "penstock_source_backfill_rows{source=\"main\"} 500.0",
                        "penstock_source_backfill_rows_left{source=\"main\"} 60.0")
                .noneMatch(line -> line.startsWith("penstock_source_retained_wal_bytes{source=\"other\"}"))
                .noneMatch(line -> line.startsWith("penstock_source_seen_age_seconds{source=\"other\"}"));
    }

    @Test
    void shouldForgetAGroupThatIsGone() {
        // given
        groups.add(new Samples.Group("workers", 12, 3, 1, 2, 4.5, 6, 5, 8, 7, 9, true, true));
        assertThat(lines())
                .contains(
                        "penstock_group_backlog_events{group=\"workers\"} 12.0",
                        "penstock_group_in_flight_messages{group=\"workers\"} 3.0",
                        "penstock_group_delayed_messages{group=\"workers\"} 1.0",
                        "penstock_group_ready_messages{group=\"workers\"} 2.0",
                        "penstock_group_finished{group=\"workers\"} 1.0",
                        "penstock_group_dying_messages{group=\"workers\"} 8.0",
                        "penstock_group_dead_letters{group=\"workers\"} 7.0",
                        "penstock_group_oldest_unsettled_seconds{group=\"workers\"} 4.5",
                        "penstock_groups 1.0");

        // when
        groups.clear();

        // then
        assertThat(lines()).contains("penstock_groups 0.0").noneMatch(line -> line.contains("workers"));
    }

    @Test
    void shouldShowOnlySoManyGroupsAndTheLargestBacklogs() {
        // given
        for (int i = 0; i < NodeMetrics.MAX_GROUPS + 50; i++) {
            groups.add(new Samples.Group("g" + i, i, 0, 0, 0, 0, 0, 0, 0, 0, 0, false, true));
        }

        // when
        List<String> lines = lines();

        // then
        assertThat(lines.stream().filter(line -> line.startsWith("penstock_group_backlog_events")))
                .hasSize(NodeMetrics.MAX_GROUPS)
                .anyMatch(line -> line.contains("\"g249\""))
                .noneMatch(line -> line.contains("\"g49\""));
        assertThat(lines).contains("penstock_groups 250.0", "penstock_groups_not_shown 50.0");
    }

    @Test
    void shouldTimeCommits() {
        metrics.committed(Lane.LEASE, TimeUnit.MILLISECONDS.toNanos(3));
        metrics.committed(Lane.LEASE, TimeUnit.MILLISECONDS.toNanos(30));
        metrics.undecided(Lane.APPEND, "unknown");

        assertThat(lines())
                .contains(
                        "penstock_raft_commit_seconds_count{lane=\"lease\"} 2",
                        "penstock_raft_commit_seconds_bucket{lane=\"lease\",le=\"0.002\"} 0",
                        "penstock_raft_commit_seconds_bucket{lane=\"lease\",le=\"0.005\"} 1",
                        "penstock_raft_commit_seconds_bucket{lane=\"lease\",le=\"0.05\"} 2",
                        "penstock_raft_commit_seconds_count{lane=\"append\"} 0",
                        "penstock_raft_undecided_total{lane=\"append\",reason=\"unknown\"} 1.0");
    }

    @Test
    void shouldCountRequestsByRouteAndClassAndRefusalsByLimit() {
        metrics.answered("receive", 200, 1_000_000);
        metrics.answered("receive", 204, 1_000_000);
        metrics.answered("receive", 503, 1_000_000);
        metrics.answered("receive", 0, 1_000_000);

        assertThat(lines())
                .contains(
                        "penstock_http_request_seconds_count{route=\"receive\",status=\"2xx\"} 2",
                        "penstock_http_request_seconds_count{route=\"receive\",status=\"5xx\"} 2",
                        "penstock_http_refusals_total{limit=\"connections\"} 3.0",
                        "penstock_http_refusals_total{limit=\"body_bytes\"} 0.0",
                        "penstock_http_connections 7.0",
                        "penstock_http_forwarded_total 5.0",
                        "penstock_http_clients_gone_total 2.0",
                        "penstock_http_answers_given_back_total 1.0",
                        "penstock_http_buffered_body_bytes 1024.0",
                        "penstock_http_unsent_answer_bytes 2048.0");
        http = new Samples.Http(
                Map.of("connections", 4L, "body_bytes", 1L), Map.of("scope", 5L), 7, 5, 2, 1, 1024, 2048, 0, 0);
        assertThat(lines())
                .contains(
                        "penstock_http_refusals_total{limit=\"connections\"} 4.0",
                        "penstock_http_refusals_total{limit=\"body_bytes\"} 1.0");
    }

    @Test
    void shouldBoundTheRoutes() {
        for (int i = 0; i < 1_000; i++) {
            metrics.answered("r" + i, 200, 1);
        }
        long routes = lines().stream()
                .filter(line -> line.startsWith("penstock_http_request_seconds_count") && line.contains("2xx"))
                .count();
        assertThat(routes).isLessThanOrEqualTo(201);
    }

    @Test
    void shouldTellThatTheDiskIsFull() {
        assertThat(lines()).contains("penstock_disk_full 0.0");
        diskFull = true;
        assertThat(lines()).contains("penstock_disk_full 1.0");
    }

    @Test
    void shouldShowTheRestWhenAPartFails() {
        NodeMetrics partly = new NodeMetrics(
                "c1",
                "n1",
                new Build("x", "1a2b3c4d"),
                new Samples(
                        () -> raft,
                        () -> {
                            throw new IllegalStateException("closed");
                        },
                        () -> streams,
                        () -> {
                            throw new IllegalStateException("closed");
                        },
                        () -> http,
                        () -> 1,
                        () -> false,
                        List::of));
        try (partly) {
            assertThat(partly.scrape()).contains("penstock_raft_term 4.0").contains("penstock_http_connections 7.0");
        }
    }

    @Test
    void shouldShowTheProcess() {
        assertThat(metrics.scrape())
                .contains(
                        "jvm_memory_used_bytes{",
                        "jvm_threads_live_threads",
                        "process_uptime_seconds",
                        "process_files_open_files");
    }

    private static Attempt batch(int accepted, int rejected, int failed, long millis) {
        List<String> events = Collections.nCopies(accepted + rejected + failed, "01H");
        return new Attempt(0, millis, events, List.of(), 1, accepted, rejected, rejected + failed, Outcome.ACCEPTED);
    }
}
