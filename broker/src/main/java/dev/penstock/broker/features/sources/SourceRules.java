package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.SourceReport;
import dev.penstock.base.text.ShellWord;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Rules for sources, as their leader reports them, and for their streams. Pure. */
public final class SourceRules {

    /** The leader asks Postgres every five seconds. */
    private static final long UNSEEN_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** Three quarters of the limit of one event. */
    private static final long LARGE_EVENT_BYTES = 12 << 20;

    /** How long an alert tells of something that has happened once. */
    private static final long SHOWN_MILLIS = TimeUnit.DAYS.toMillis(1);

    private static final String SLOT_CONTESTED = "slot_contested";
    private static final Set<String> LARGE_EVENT_CODES = Set.of("event_too_large", "event_not_convertible");

    private SourceRules() {}

    public static List<Finding> evaluate(ClusterView view, StateSurvey state) {
        List<Finding> findings = new ArrayList<>(failedBackfills(view, state));
        state.unlimitedStreams().forEach(stream -> findings.add(unlimited(stream)));
        state.omitted().forEach((name, columns) -> omitted(name, columns, view).ifPresent(findings::add));
        state.publications()
                .forEach((name, facts) ->
                        laterColumns(name, facts.laterColumns()).ifPresent(findings::add));
        if (state.paused()) {
            findings.add(clusterPaused(view));
            return findings;
        }
        view.leaderStatus().ifPresent(leader -> {
            leader.sources()
                    .forEach((name, source) ->
                            findings.addAll(of(name, source, state.copied().contains(name))));
            leader.log().sources().keySet().stream()
                    .filter(name -> !leader.sources().containsKey(name))
                    .forEach(name -> findings.add(unread(name)));
            if (leader.sources().isEmpty() && leader.log().sources().isEmpty()) {
                findings.add(noSource(view));
            }
        });
        return findings;
    }

    private static List<Finding> of(String name, SourceReport source, boolean hasCopies) {
        return Stream.of(
                        reading(name, source, hasCopies),
                        slot(name, source),
                        unobserved(name, source),
                        uncovered(name, source.progress()),
                        unreadValues(name, source.unreadValues()),
                        largeEvent(name, source.measures()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Finding> reading(String name, SourceReport source, boolean hasCopies) {
        SourceProgress progress = source.progress();
        Subject subject = Subject.source(name);
        if (progress.code().equals(SourceProgress.OK)) {
            return Optional.empty();
        }
        if (progress.code().equals(SourceProgress.PAUSED)) {
            return Optional.of(new Finding(
                    AlertCode.SOURCE_PAUSED,
                    subject,
                    "An operator has paused source " + name + ", so Postgres retains all WAL for its slot.",
                    "Run `penstock sources resume " + name + "` before the disk of Postgres is full."));
        }
        if (progress.state().equals("stopped")
                || progress.code().equals(SLOT_CONTESTED)
                || progress.state().equals(SourceProgress.PAUSED)) {
            return Optional.of(new Finding(
                    AlertCode.SOURCE_STOPPED,
                    subject,
                    withCause("Source " + name + " waits for an operator", progress),
                    restart(name, progress, hasCopies)));
        }
        if (progress.code().equals("stalled")) {
            return Optional.of(new Finding(
                    AlertCode.SOURCE_STALLED,
                    subject,
                    withCause("Source " + name + " is connected, but no changes arrive", progress),
                    "Remove what the walsender waits for: `SELECT pid, wait_event FROM pg_stat_activity WHERE"
                            + " backend_type = 'walsender'`."));
        }
        return Optional.of(new Finding(
                AlertCode.SOURCE_RETRYING,
                subject,
                withCause("Source " + name + " is not read", progress),
                retry(name, progress)));
    }

    private static Failure withCause(String beginning, SourceProgress progress) {
        return Words.ending(
                beginning + " (" + progress.code() + (progress.detail().isEmpty() ? ")" : "): "), progress.detail());
    }

    private static String restart(String name, SourceProgress progress, boolean hasCopies) {
        String acceptGap = "`penstock sources accept-gap " + name + " --yes`";
        if (progress.state().equals(SourceProgress.PAUSED)) {
            return "Run `penstock sources resume " + name + "`, which records the gap.";
        }
        if (progress.code().equals(SLOT_CONTESTED)) {
            return "Leave the slot alone if another cluster or a restore needs it. Otherwise run `penstock sources take-slot "
                    + name + " --yes`.";
        }
        if (progress.code().equals(SourceFault.KEY_EXCLUDED)) {
            return "Run `penstock sources include-column " + name
                    + " --table SCHEMA.TABLE --column NAME`. The source then continues without a gap.";
        }
        if (progress.detail().code() == Failure.Code.VALUES_NOT_OMITTED) {
            return "Run `penstock sources update " + name
                    + " --large-values omit`, or for the source of the configuration file set"
                    + " `source.large_values: omit` and restart the nodes. The source then continues without a gap.";
        }
        if (LARGE_EVENT_CODES.contains(progress.code())) {
            return "Run the SQL that `penstock sources ls` prints, then " + acceptGap + ".";
        }
        String resync = "`penstock sources resync " + name + " --yes";
        return hasCopies
                ? "Fix the cause, then run " + resync
                        + "` to continue and send all rows again to the sinks that keep a copy."
                        + " Add --group NAME for each other consumer that needs them."
                : "Fix the cause, then run " + acceptGap + " to continue without the missing changes."
                        + " If a consumer needs all rows again, run " + resync + " --group NAME` instead.";
    }

    private static String retry(String name, SourceProgress progress) {
        return switch (progress.code()) {
            case "disk_full" -> Words.FREE_SPACE + " The source then continues by itself.";
            case "slot_watched" ->
                "Wait, or run `penstock sources take-slot " + name + " --yes` if the old cluster is gone for good.";
            case "backup_foreign", "backup_unchecked" ->
                "Do not drop the slot, because a restore may need it. `penstock backup status` shows what the leader finds in the target.";
            case "slot_in_use" ->
                "Stop the other program that reads the slot, because the changes that it takes are"
                        + " missing here: `SELECT slot_name, active_pid FROM pg_replication_slots`.";
            default ->
                "Fix the cause; the source then continues by itself. `penstock sources check " + name + "`"
                        + " checks the database, and prints the SQL that it needs.";
        };
    }

    private static Finding unread(String name) {
        return new Finding(
                AlertCode.SOURCE_RETRYING,
                Subject.source(name),
                "The leader has not begun to read source " + name + ".",
                "The log of the leader says why; `penstock cluster` shows which node that is.");
    }

    public static Finding lagging(String name, String age) {
        return new Finding(
                AlertCode.SOURCE_LAGGING,
                Subject.source(name),
                "Source " + name + " has not caught up with what its database had " + age + " ago.",
                "Wait if the lag in `penstock status` falls. If it grows, check the link to Postgres, and the leader's log, disk and processor.");
    }

    private static Optional<Finding> slot(String name, SourceReport source) {
        SourceMeasures measures = source.measures();
        if (measures.safeWalBytes() < 0 || measures.safeWalBytes() >= measures.retainedWalBytes()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.SLOT_NEAR_LIMIT,
                Subject.source(name),
                "The slot of source " + name + " retains " + Words.bytes(measures.retainedWalBytes()) + " of WAL, and"
                        + " Postgres invalidates it after " + Words.bytes(measures.safeWalBytes()) + " more.",
                "Let the source catch up, or raise the limit: `ALTER SYSTEM SET max_slot_wal_keep_size = '"
                        + 4 * ((measures.retainedWalBytes() >> 20) + 1) + "MB'`, then `SELECT pg_reload_conf()`."));
    }

    /** A source that is not read has an alert for that already. */
    private static Optional<Finding> unobserved(String name, SourceReport source) {
        long unseenMillis = source.measures().unseenMillis();
        return source.progress().isWell() && unseenMillis > UNSEEN_MILLIS
                ? Optional.of(new Finding(
                        AlertCode.SOURCE_UNOBSERVED,
                        Subject.source(name),
                        "Postgres has not reported the slot of source " + name + " for " + Words.duration(unseenMillis)
                                + ", so it is unknown how much WAL the slot retains.",
                        "Let the leader connect to the database. Until then run `SELECT slot_name, wal_status,"
                                + " safe_wal_size FROM pg_replication_slots` there."))
                : Optional.empty();
    }

    private static Optional<Finding> uncovered(String name, SourceProgress progress) {
        return progress.uncovered().stream()
                .findFirst()
                .map(Words::tableArgument)
                .map(table -> new Finding(
                        AlertCode.TABLES_UNPUBLISHED,
                        Subject.source(name),
                        "Changes are missing, because source " + name + " or its publication lacks these tables: "
                                + Words.names(progress.uncovered()) + ".",
                        "Add each one with `penstock sources add-table " + name + " " + table
                                + "`, then run `penstock backfill start "
                                + table + " --source " + name
                                + " --group NAME` for each consumer that needs its rows. If it is left out on purpose, run `penstock sources forget "
                                + name + " " + table + "`, and see that no pattern of the source selects it."));
    }

    private static Optional<Finding> laterColumns(String name, Map<String, List<String>> byTable) {
        List<String> columns = byTable.entrySet().stream()
                .flatMap(table -> table.getValue().stream().map(column -> table.getKey() + "." + column))
                .sorted()
                .toList();
        Optional<String> first = new TreeMap<>(byTable)
                .entrySet().stream()
                        .flatMap(table -> table.getValue().stream()
                                .sorted()
                                .map(column -> name + " --table "
                                        + Words.tableArgument(
                                                TableName.parse(table.getKey()).exactText()) + " --column "
                                        + ShellWord.of(column).orElse("NAME")))
                        .findFirst();
        return first.map(arguments -> new Finding(
                AlertCode.COLUMNS_UNPUBLISHED,
                Subject.source(name),
                "Events of source " + name
                        + " lack columns that were added or altered after its publication listed the columns of their table: "
                        + Words.names(columns) + ".",
                "If every reader of its table may get the column, run `penstock sources include-column " + arguments
                        + "`. To keep it out, run `penstock sources exclude-column " + arguments + "`."));
    }

    private static Optional<Finding> unreadValues(String name, List<String> causes) {
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        AlertCode.VALUES_UNREADABLE,
                        Subject.source(name),
                        "Updates of source " + name + " lack the large values that they have not changed: "
                                + String.join("; ", causes) + ".",
                        "Remove the cause, or let Postgres send the values with `penstock sources replica-identity "
                                + name + " --table SCHEMA.TABLE`. A backfill of the table"
                                + " then sends the rows whole."));
    }

    private static Optional<Finding> largeEvent(String name, SourceMeasures measures) {
        return measures.largestEventBytes() > LARGE_EVENT_BYTES
                ? Optional.of(new Finding(
                        AlertCode.EVENT_NEAR_LIMIT,
                        Subject.source(name),
                        "Source " + name + " has had an event of " + Words.bytes(measures.largestEventBytes())
                                + ", and no event can have more than 16 MiB.",
                        "Make the rows smaller, or leave the large column out with `penstock sources exclude-column "
                                + name + " --table SCHEMA.TABLE --column NAME`."))
                : Optional.empty();
    }

    private static Optional<Finding> omitted(String name, List<LargeValues.Omitted> columns, ClusterView view) {
        List<String> recent = columns.stream()
                .filter(one -> view.wallMillis() - one.wallMillis() < SHOWN_MILLIS)
                .map(one ->
                        (one.table().isEmpty() ? "the content of a logical message" : one.table() + "." + one.column())
                                + " (" + Words.bytes(one.bytes()) + ")")
                .toList();
        return recent.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        AlertCode.VALUES_OMITTED,
                        Subject.source(name),
                        "Events of source " + name + " lack values that would make them larger than 16 MiB: "
                                + String.join(", ", recent) + ".",
                        "Let consumers read such a value from the database when `metadata.omitted` names it. If they do not need"
                                + " the column, leave it out with `penstock sources exclude-column " + name
                                + " --table SCHEMA.TABLE --column NAME`."));
    }

    /** One finding of each code for each source, which names its first table. */
    private static Collection<Finding> failedBackfills(ClusterView view, StateSurvey state) {
        Map<String, Finding> first = new TreeMap<>();
        for (StateSurvey.FailedBackfill one : state.failedBackfills()) {
            one.waiting()
                    .map(kind -> waitingBackfill(one, kind))
                    .orElseGet(() -> failedBackfill(one, view))
                    .ifPresent(finding -> first.putIfAbsent(finding.code() + " " + one.source(), finding));
        }
        return first.values();
    }

    private static Optional<Finding> failedBackfill(StateSurvey.FailedBackfill one, ClusterView view) {
        if (view.wallMillis() - one.failedWallMillis() >= SHOWN_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.BACKFILL_FAILED,
                Subject.source(one.source()),
                Words.ending(
                        "Rows are missing, because the backfill of " + one.table() + " has failed: ", one.reason()),
                "Fix the cause, then run `penstock backfill start " + Words.tableArgument(one.table()) + " --source "
                        + one.source() + " --group " + one.group().orElse("NAME")
                        + (one.hasCondition() ? " --where CONDITION` with its condition" : "`")
                        + (one.group().isPresent() ? "." : " for each consumer that needs the rows."),
                one.failedWallMillis()));
    }

    private static Optional<Finding> waitingBackfill(StateSurvey.FailedBackfill one, BackfillWait.Kind kind) {
        String continues = " continues by itself. `penstock backfill ls --source " + one.source() + "` shows it.";
        return switch (kind) {
            case USUAL -> Optional.empty();
            case TRANSACTION ->
                Optional.of(new Finding(
                        AlertCode.BACKFILL_WAITING,
                        Subject.source(one.source()),
                        Words.ending("The backfill of " + one.table() + " ", one.reason()),
                        "When that transaction has ended, the backfill" + continues));
            case FAILURE ->
                Optional.of(new Finding(
                        AlertCode.BACKFILL_FAILING,
                        Subject.source(one.source()),
                        Words.ending(
                                "The backfill of " + one.table()
                                        + " makes no progress, because its last attempt has failed: ",
                                one.reason()),
                        "Fix the cause, and it" + continues));
        };
    }

    private static Finding clusterPaused(ClusterView view) {
        return new Finding(
                AlertCode.CLUSTER_PAUSED,
                view.cluster(),
                "The cluster was restored and is paused, so it reads no source, sends to no webhook or sink, and makes no scheduled backups.",
                "If this is a drill, delete the cluster when you are done. If it is to replace the old cluster, stop that one and run `penstock cluster resume`.");
    }

    private static Finding noSource(ClusterView view) {
        return new Finding(
                AlertCode.NO_SOURCE,
                view.cluster(),
                "The cluster has no source, so no events arrive.",
                "Connect a database with `penstock sources add NAME URL`.");
    }

    private static Finding unlimited(String stream) {
        return new Finding(
                AlertCode.RETENTION_UNLIMITED,
                new Subject(Subject.Kind.STREAM, stream),
                "Stream " + stream + " keeps every event, so it grows until the disk is full.",
                "Run `penstock streams retention " + stream
                        + " --disk-share 70`, which deletes only acknowledged events.");
    }
}
