package dev.penstock.broker.features.health;

import static dev.penstock.base.status.Statuses.GIB;
import static dev.penstock.base.status.Statuses.NOW_MILLIS;
import static dev.penstock.base.status.Statuses.candidate;
import static dev.penstock.base.status.Statuses.follower;
import static dev.penstock.base.status.Statuses.leader;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.Stall;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.StateSurvey.Group;
import dev.penstock.base.alerts.StateSurvey.Unsent;
import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.base.alerts.WithheldColumn;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.HttpReport;
import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.base.status.Statuses;
import dev.penstock.base.status.Worker;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.features.defaults.Leftover;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.CaptureFacts;
import dev.penstock.storage.model.DatabaseLocale;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.ReplicaIdentities;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.UnclaimedMessages;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** For each code of the catalogue, a cluster that has this fault. */
public final class Scenes {

    private Scenes() {}

    /** The fixes of all alerts. */
    public static List<String> fixes() {
        return Arrays.stream(AlertCode.values())
                .flatMap(code -> of(code).findings().stream())
                .map(Finding::fix)
                .toList();
    }

    static Scene of(AlertCode code) {
        Scene well = new Scene();
        return switch (code) {
            case NO_LEADER ->
                well.with("n1", candidate()).with("n2", candidate()).with("n3", candidate());
            case NO_MAJORITY -> well.with("n1", candidate()).without("n2", "n3");
            case LOGS_DIFFER -> third(follower().digest("0bad"));
            case UPGRADE_UNFINISHED -> well.level(4);
            case VERSIONS_DIFFER -> third(follower().level(4, 1, 0));
            case NODE_UNREACHABLE -> well.without("n3");
            case NODE_CUT_OFF -> third(candidate()).with("n1", leader().silent("n3"));
            case NODE_BEHIND -> third(follower().applied(99));
            case NODE_WITHOUT_SOURCE -> third(follower().failing(Worker.Kind.SOURCE, "shop"));
            case NODE_WITHOUT_SINK -> third(follower().failing(Worker.Kind.WEBHOOK, "hook"));
            case PEERS_DIFFER -> third(follower().peers("n3"));
            case CLOCK_DIFFERS -> third(follower().clock(NOW_MILLIS + 60_000));
            case DISK_STALLED -> third(follower().applied(99).speed(new DiskSpeed(true, false, 4_000)));
            case DISK_SLOW -> third(follower().speed(new DiskSpeed(false, true, 1_500)));
            case DISK_FULL -> third(follower().free(GIB / 2));
            case DISK_LOW -> third(follower().free(2 * GIB));
            case DISK_FILLING -> third(follower().fullIn(Duration.ofDays(3)));
            case CERTIFICATE_EXPIRED -> third(follower().raftCertificateEndsIn(Duration.ofDays(-1)));
            case CERTIFICATE_EXPIRING -> third(follower().raftCertificateEndsIn(Duration.ofDays(29)));
            case CERTIFICATE_UNUSABLE ->
                third(follower().http(new HttpReport(CertificateEnd.NONE, true, List.of(), 0)));
            case MASTER_KEY_WRONG -> third(follower().wrongMasterKey());
            case LIMIT_REACHED ->
                third(follower().http(new HttpReport(CertificateEnd.NONE, false, List.of("connections"), 0)));
            case PULSE_MESSAGE_TOO_LARGE ->
                third(follower().http(new HttpReport(CertificateEnd.NONE, false, List.of("pulse_message"), 0)));
            case REQUESTS_DENIED -> third(follower().http(new HttpReport(CertificateEnd.NONE, false, List.of(), 11)));
            case SOURCE_STOPPED -> well.with("n1", leader().source("shop", "stopped", "slot_missing"));
            case SOURCE_RETRYING -> well.with("n1", leader().source("shop", "retrying", "unreachable"));
            case SOURCE_STALLED -> well.with("n1", leader().source("shop", "streaming", "stalled"));
            case CLUSTER_PAUSED -> well.state(StateSurvey.EMPTY.withPause(true));
            case SOURCE_PAUSED -> well.with("n1", leader().source("shop", "paused", "paused"));
            case SOURCE_LAGGING -> well.holding(Worker.Kind.SOURCE, "shop");
            case WORK_STALLED -> well.holding(Worker.Kind.SINK, "copy");
            case SOURCE_UNOBSERVED -> measured(0, new SourceMeasures(0, -1, 61_000, 0));
            case SLOT_NEAR_LIMIT -> measured(0, new SourceMeasures(2 * GIB, GIB, 0, 0));
            case EVENT_NEAR_LIMIT -> measured(0, new SourceMeasures(0, -1, 0, 13 << 20));
            case VALUES_OMITTED ->
                well.state(StateSurvey.EMPTY.withOmitted(Map.of(
                        "shop", List.of(new LargeValues.Omitted("public.files", "body", 18 << 20, Long.MAX_VALUE)))));
            case VALUES_UNREADABLE ->
                well.with(
                        "n1",
                        leader().source(
                                        "shop",
                                        new SourceReport(
                                                Statuses.progress("streaming", "ok", 0, List.of()),
                                                SourceMeasures.UNKNOWN,
                                                Map.of(),
                                                List.of("public.posts cannot be read, because it is locked"))));
            case COLUMNS_UNPUBLISHED ->
                well.state(StateSurvey.EMPTY.withPublications(Map.of(
                        "shop",
                        new PublicationFacts(
                                "p",
                                false,
                                List.of(),
                                Map.of(),
                                Map.of(),
                                List.of(),
                                Map.of("public.users", List.of("opted_out")),
                                List.of(),
                                DatabaseLocale.PLAIN,
                                ReplicaIdentities.UNKNOWN,
                                CaptureFacts.NONE))));
            case WRITES_REJECTED ->
                withIdentities(
                        well,
                        Map.of(),
                        List.of(new RejectedWrites(
                                "public.log",
                                "UPDATEs",
                                "it has no replica identity",
                                true,
                                List.of("ALTER TABLE log REPLICA IDENTITY FULL"),
                                "")));
            case OLD_VALUES_MISSING ->
                withIdentities(
                        well,
                        Map.of(
                                "public.orders",
                                new IdentityAdvice(
                                        List.of("ALTER TABLE orders REPLICA IDENTITY FULL"), List.of(), true)),
                        List.of());
            case TABLES_UNLOGGED, PARTITIONS_UNLOGGED ->
                well.state(StateSurvey.EMPTY.withPublications(Map.of(
                        "shop",
                        PublicationFacts.UNKNOWN.withUnlogged(List.of(new PublicationFacts.Unlogged(
                                TableName.parse("public.fast"),
                                code == AlertCode.TABLES_UNLOGGED
                                        ? List.of()
                                        : List.of(TableName.parse("public.visits")),
                                Optional.empty()))))));
            case QUEUE_MISSING ->
                well.state(StateSurvey.EMPTY.withUnclaimed(
                        Map.of("shop", List.of(new UnclaimedMessages("emails", 3, 9, 2, NOW_MILLIS)))));
            case TABLES_UNPUBLISHED -> uncovered("public.items");
            case BACKFILL_FAILED, BACKFILL_FAILING, BACKFILL_WAITING ->
                well.state(new StateSurvey(
                        List.of(),
                        List.of(new StateSurvey.FailedBackfill(
                                "shop",
                                "public.a",
                                Optional.of("search"),
                                false,
                                Failure.of("denied"),
                                NOW_MILLIS,
                                Optional.of(
                                                code == AlertCode.BACKFILL_FAILING
                                                        ? BackfillWait.Kind.FAILURE
                                                        : BackfillWait.Kind.TRANSACTION)
                                        .filter(kind -> code != AlertCode.BACKFILL_FAILED))),
                        List.of()));
            case DOCUMENTS_BROKEN, DOCUMENTS_STALLED ->
                well.state(StateSurvey.EMPTY.withDocuments(List.of(DocumentScenes.documents(
                        Optional.of(new DocumentProgress.Problem(
                                code == AlertCode.DOCUMENTS_BROKEN, "denied", NOW_MILLIS - 60_000)),
                        List.of()))));
            case TIMER_BROKEN, TIMER_LATE ->
                well.state(StateSurvey.EMPTY.withDocuments(
                                List.of(DocumentScenes.timer(code == AlertCode.TIMER_BROKEN))))
                        .holding(Worker.Kind.TIMER, "unpaid");
            case TIMER_HOLDS_ROWS, TIMER_FIRED_OLD_ROWS, TIMER_LACKS_INDEX, TIMER_PAUSED ->
                well.state(StateSurvey.EMPTY.withDocuments(List.of(DocumentScenes.timerWith(code))));
            case DOCUMENT_TOO_LARGE ->
                well.state(StateSurvey.EMPTY.withDocuments(
                        List.of(DocumentScenes.documents(Optional.empty(), List.of("{\"id\":7}")))));
            case NO_SOURCE -> well.with("n1", leader().withoutSources());
            case BACKUP_FOREIGN -> stoppedBackups(well, BackupStatus.Obstacle.Kind.FOREIGN);
            case BACKUP_MISSING -> stoppedBackups(well, BackupStatus.Obstacle.Kind.MISSING);
            case BACKUP_FAILED -> backups(well, 0, "cannot write /mnt/backups", true);
            case BACKUP_OLD -> backups(well, 3 * 3_600_000, "", true);
            case BACKUP_GAP -> backups(well, 0, "", false);
            case RETENTION_UNLIMITED -> well.state(new StateSurvey(List.of("shop"), List.of(), List.of()));
            case MESSAGES_LOST -> well.groups(List.of(lost("g", NOW_MILLIS)));
            case DEAD_LETTERS -> group(3, List.of(), 0, false, Optional.empty());
            case NAMES_UNPUBLISHED -> group(0, List.of("public.itmes"), 0, false, Optional.empty());
            case RISK_NOT_ACCEPTED -> atRisk();
            case FORMER_DEFAULT ->
                well.state(StateSurvey.EMPTY.withFormerDefaults(Leftover.findings(List.of(new Leftover(
                        Kind.GROUP,
                        "g",
                        "ordering",
                        "delivers in any order",
                        "run `penstock groups update g --ordering key`",
                        "run `penstock groups update g --ordering none`",
                        wanted -> false)))));
            case VALUES_WITHHELD ->
                withheld(new WithheldColumn(
                        "public.users", "hash", "it may be the hidden column pw", Optional.of("hash"), false));
            case FILTER_FAILING -> group(0, List.of(), 2, false, Optional.empty());
            case GROUP_STALLED -> stalled(new Stall(180_000, Stall.Cause.HANDLERS_FAIL, 12, true, 0));
            case GROUP_FINISHED -> finished();
            case MESSAGES_WAITING -> group(0, List.of(), 0, true, Optional.empty());
            case QUEUE_UNUSED -> unused(new UnusedQueue("g", Optional.empty()));
            case WEBHOOK_DISABLED ->
                group(
                        0,
                        List.of(),
                        0,
                        false,
                        Optional.of(new StateSurvey.Sink(
                                GroupDelivery.WEBHOOK,
                                Failure.of("it is gone"),
                                Failure.NONE,
                                Optional.empty(),
                                0,
                                false,
                                OptionalLong.empty(),
                                Failure.NONE,
                                StateSurvey.Verified.NOTHING,
                                Optional.empty())));
            case WEBHOOK_FAILING ->
                group(
                        0,
                        List.of(),
                        0,
                        false,
                        Optional.of(new StateSurvey.Sink(
                                GroupDelivery.WEBHOOK,
                                Failure.NONE,
                                Failure.of("it fails"),
                                Optional.empty(),
                                0,
                                false,
                                OptionalLong.empty(),
                                Failure.NONE,
                                StateSurvey.Verified.NOTHING,
                                Optional.empty())));
            case SINK_DISABLED -> sink("the password is wrong", "", false, OptionalLong.empty());
            case SINK_FAILING -> sink("", "it is down", false, OptionalLong.empty());
            case SINK_HELD ->
                sink(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.of("the column note is missing"),
                        Optional.of(new StateSurvey.HeldRow("offset 7 (insert of public.orders)", "{\"id\":1}")),
                        0,
                        false,
                        OptionalLong.empty(),
                        Failure.NONE,
                        StateSurvey.Verified.NOTHING,
                        Optional.empty()));
            case SINK_HANGING -> sink("", "it did not respond in time", true, OptionalLong.empty());
            case SINK_STALE ->
                sink(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.NONE,
                        Optional.empty(),
                        0,
                        false,
                        OptionalLong.empty(),
                        Failure.of("the table has no key"),
                        StateSurvey.Verified.NOTHING,
                        Optional.empty()));
            case SINK_DIFFERS ->
                sink(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.NONE,
                        Optional.empty(),
                        0,
                        false,
                        OptionalLong.empty(),
                        Failure.NONE,
                        new StateSurvey.Verified(2, Failure.NONE),
                        Optional.empty()));
            case SINK_UNVERIFIED ->
                sink(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.NONE,
                        Optional.empty(),
                        0,
                        false,
                        OptionalLong.empty(),
                        Failure.NONE,
                        new StateSurvey.Verified(0, Failure.of("the table has no key")),
                        Optional.empty()));
            case ARCHIVE_UNANSWERED ->
                sink(new StateSurvey.Sink(
                        GroupDelivery.SINK,
                        Failure.NONE,
                        Failure.NONE,
                        Optional.empty(),
                        0,
                        false,
                        OptionalLong.empty(),
                        Failure.NONE,
                        StateSurvey.Verified.NOTHING,
                        Optional.of(new StateSurvey.Unanswered(
                                List.of("public.log", "public.audit"),
                                Failure.of("it has no key"),
                                false,
                                "unanswered_tables"))));
            case SINK_GAP -> sink("", "", false, OptionalLong.of(NOW_MILLIS));
        };
    }

    static Scene third(Statuses status) {
        return new Scene().with("n3", status);
    }

    static Scene measured(long lagBytes, SourceMeasures measures) {
        SourceProgress progress = Statuses.progress("streaming", "ok", lagBytes, List.of());
        return new Scene().with("n1", leader().source("shop", new SourceReport(progress, measures, Map.of())));
    }

    static Scene uncovered(String table) {
        SourceProgress progress = Statuses.progress("streaming", "ok", 0, List.of(table));
        return new Scene()
                .with("n1", leader().source("shop", new SourceReport(progress, SourceMeasures.UNKNOWN, Map.of())));
    }

    static Group lost(String name, long atWallMillis) {
        return new Group(
                name,
                "shop",
                291_222,
                atWallMillis,
                0,
                List.of(),
                List.of(),
                0,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Unsent.NONE,
                Optional.empty(),
                OptionalLong.empty());
    }

    private static Scene atRisk() {
        Hazard hazard = new Hazard(Risk.MISSING_OLD_VALUES, "a delete lacks it", "", "", List.of("public.items"));
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(),
                        0,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new StateSurvey.Unsent(List.of(hazard), Set.of(), Optional.empty()),
                        Optional.empty(),
                        OptionalLong.empty())));
    }

    private static Scene group(
            long deadLetters,
            List<String> missing,
            long filterFailures,
            boolean waits,
            Optional<StateSurvey.Sink> sink) {
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        deadLetters,
                        missing,
                        List.of(),
                        filterFailures,
                        waits,
                        Optional.empty(),
                        Optional.empty(),
                        sink,
                        Unsent.NONE,
                        Optional.empty(),
                        OptionalLong.empty())));
    }

    private static Scene unused(UnusedQueue queue) {
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(),
                        0,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Unsent.NONE,
                        Optional.of(queue),
                        OptionalLong.empty())));
    }

    private static Scene finished() {
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(),
                        0,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Unsent.NONE,
                        Optional.empty(),
                        OptionalLong.of(5))));
    }

    private static Scene stalled(Stall stall) {
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(),
                        0,
                        false,
                        Optional.of(stall),
                        Optional.empty(),
                        Optional.empty(),
                        Unsent.NONE,
                        Optional.empty(),
                        OptionalLong.empty())));
    }

    private static Scene withheld(WithheldColumn column) {
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(column),
                        0,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Unsent.NONE,
                        Optional.empty(),
                        OptionalLong.empty())));
    }

    private static Scene sink(String disabled, String failure, boolean hangs, OptionalLong gap) {
        return sink(new StateSurvey.Sink(
                GroupDelivery.SINK,
                Failure.of(disabled),
                Failure.of(failure),
                Optional.empty(),
                0,
                hangs,
                gap,
                Failure.NONE,
                StateSurvey.Verified.NOTHING,
                Optional.empty()));
    }

    private static Scene sink(StateSurvey.Sink state) {
        Optional<StateSurvey.Sink> sink = Optional.of(state);
        return new Scene()
                .groups(List.of(new Group(
                        "g",
                        "shop",
                        0,
                        0,
                        0,
                        List.of(),
                        List.of(),
                        0,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        sink,
                        Unsent.NONE,
                        Optional.empty(),
                        OptionalLong.empty())));
    }

    private static Scene backups(Scene well, long ageMillis, String failure, boolean covered) {
        BackupStatus status = new BackupStatus(
                "/mnt/backups",
                3_600_000,
                true,
                Optional.of("000001_c1_7"),
                well.view().wallMillis() - ageMillis,
                failure,
                List.of(new BackupStatus.Source("main", covered, 0, 0, false)),
                "",
                Optional.empty(),
                List.of());
        return well.state(StateSurvey.EMPTY.withBackups(Optional.of(status)));
    }

    private static Scene stoppedBackups(Scene well, BackupStatus.Obstacle.Kind kind) {
        BackupStatus status = new BackupStatus(
                "/mnt/backups",
                3_600_000,
                false,
                Optional.empty(),
                well.view().wallMillis(),
                "",
                List.of(),
                "",
                Optional.of(new BackupStatus.Obstacle(kind, "the target has other backups")),
                List.of());
        return well.state(StateSurvey.EMPTY.withBackups(Optional.of(status)));
    }

    private static Scene withIdentities(Scene well, Map<String, IdentityAdvice> due, List<RejectedWrites> rejected) {
        return well.state(StateSurvey.EMPTY.withPublications(Map.of(
                "shop",
                PublicationFacts.UNKNOWN.withIdentities(new ReplicaIdentities(
                        Map.of(), Map.of(), due, List.of(), rejected, Optional.empty(), Map.of())))));
    }
}
