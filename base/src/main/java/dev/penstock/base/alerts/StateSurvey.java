package dev.penstock.base.alerts;

import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.UnclaimedMessages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The streams, backfills and groups of the applied state that the rules must look at.
 *
 * @param unlimitedStreams names of the streams that keep every event
 * @param failedBackfills each one is the newest backfill of its table
 * @param groups those with something to report, in order of name
 * @param backups empty unless this node leads and has a schedule of backups
 * @param paused whether the cluster is paused after a restore
 * @param omitted the columns of which values were left out, by the name of their source
 * @param publications by the name of their source
 * @param unclaimed by stream, the messages to queues that do not exist
 * @param copied names of the sources of whose tables a sink keeps a copy
 * @param formerDefaults one for each resource that runs on defaults of an earlier release
 */
public record StateSurvey(
        List<String> unlimitedStreams,
        List<FailedBackfill> failedBackfills,
        List<Group> groups,
        Optional<BackupStatus> backups,
        boolean paused,
        List<DocumentStatus> documents,
        Map<String, List<LargeValues.Omitted>> omitted,
        Map<String, PublicationFacts> publications,
        Map<String, List<UnclaimedMessages>> unclaimed,
        DueWork.Survey work,
        Set<String> copied,
        List<Finding> formerDefaults) {

    public static final StateSurvey EMPTY = new StateSurvey(List.of(), List.of(), List.of());

    /** A group that has not got past an event of this age is reported. */
    public static final long WAITING_MILLIS = TimeUnit.HOURS.toMillis(1);

    public StateSurvey {
        unlimitedStreams = List.copyOf(unlimitedStreams);
        failedBackfills = List.copyOf(failedBackfills);
        groups = List.copyOf(groups);
    }

    public StateSurvey(List<String> unlimitedStreams, List<FailedBackfill> failedBackfills, List<Group> groups) {
        this(
                unlimitedStreams,
                failedBackfills,
                groups,
                Optional.empty(),
                false,
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                DueWork.Survey.NONE,
                Set.of(),
                List.of());
    }

    public StateSurvey withBackups(Optional<BackupStatus> status) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                status,
                paused,
                documents,
                omitted,
                publications,
                unclaimed,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withPause(boolean isPaused) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                isPaused,
                documents,
                omitted,
                publications,
                unclaimed,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withDocuments(List<DocumentStatus> all) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                all,
                omitted,
                publications,
                unclaimed,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withOmitted(Map<String, List<LargeValues.Omitted>> bySource) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                bySource,
                publications,
                unclaimed,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withPublications(Map<String, PublicationFacts> bySource) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                omitted,
                bySource,
                unclaimed,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withUnclaimed(Map<String, List<UnclaimedMessages>> byStream) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                omitted,
                publications,
                byStream,
                work,
                copied,
                formerDefaults);
    }

    public StateSurvey withWork(DueWork.Survey due) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                omitted,
                publications,
                unclaimed,
                due,
                copied,
                formerDefaults);
    }

    public StateSurvey withFormerDefaults(List<Finding> all) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                omitted,
                publications,
                unclaimed,
                work,
                copied,
                all);
    }

    public StateSurvey withCopies(Set<String> sources) {
        return new StateSurvey(
                unlimitedStreams,
                failedBackfills,
                groups,
                backups,
                paused,
                documents,
                omitted,
                publications,
                unclaimed,
                work,
                sources,
                formerDefaults);
    }

    /**
     * @param group the only consumer that it is for
     * @param hasCondition whether it is for some of the rows only
     * @param waiting is present if it still runs, and only makes no progress
     */
    public record FailedBackfill(
            String source,
            String table,
            Optional<String> group,
            boolean hasCondition,
            Failure reason,
            long failedWallMillis,
            Optional<BackfillWait.Kind> waiting) {}

    /**
     * What a group reads and Postgres sends only with REPLICA IDENTITY FULL.
     *
     * @param hazards the risks that it runs without having accepted them
     * @param value the cause of the last failure of its filter
     */
    public record Unsent(List<Hazard> hazards, Set<Risk> accepted, Optional<UnsentValue> value) {
        public static final Unsent NONE = new Unsent(List.of(), Set.of(), Optional.empty());
    }

    /**
     * @param lost messages that retention has deleted since an operator last accepted the loss, at most
     * @param lostWallMillis time of the last loss
     * @param missing tables and columns that the group needs and its source does not publish
     * @param filterFailures events on which its filter failed within the last seconds
     * @param waits whether it has not got past an event that has been due for {@link #WAITING_MILLIS}
     * @param sink empty unless the group is a sink's
     * @param unused empty unless the group is a queue that nobody sends to
     * @param awaitedPast its end as clients know it, if it has finished and somebody still waits for its messages
     */
    public record Group(
            String name,
            String stream,
            long lost,
            long lostWallMillis,
            long deadLetters,
            List<String> missing,
            List<WithheldColumn> withheld,
            long filterFailures,
            boolean waits,
            Optional<Stall> stall,
            Optional<FailingMessage> failing,
            Optional<Sink> sink,
            Unsent unsent,
            Optional<UnusedQueue> unused,
            OptionalLong awaitedPast) {

        public Group {
            missing = List.copyOf(missing);
            withheld = List.copyOf(withheld);
        }

        public boolean filterFails() {
            return filterFailures > 0 || unsent.value().isPresent();
        }

        public boolean hasSomethingToReport() {
            return lost > 0
                    || deadLetters > 0
                    || !missing.isEmpty()
                    || !withheld.isEmpty()
                    || !unsent.hazards().isEmpty()
                    || filterFails()
                    || waits
                    || stall.isPresent()
                    || failing.isPresent()
                    || unused.isPresent()
                    || awaitedPast.isPresent()
                    || sink.filter(Sink::hasSomethingToReport).isPresent();
        }

        public Subject subject() {
            return new Subject(
                    switch (sink.map(Sink::delivery).orElse(GroupDelivery.PULL)) {
                        case PULL, PULSE -> Subject.Kind.GROUP;
                        case WEBHOOK -> Subject.Kind.WEBHOOK;
                        case SINK -> Subject.Kind.SINK;
                    },
                    name);
        }
    }

    /**
     * The event at which a sink is held.
     *
     * @param event its action, table and offset in words
     * @param key has values, and may be empty
     */
    public record HeldRow(String event, String key) {}

    /**
     * The state of a sink. The texts have no secrets.
     *
     * @param disabled why the cluster has disabled the sink; empty if it has not
     * @param failure why its messages are not delivered now; empty if they are
     * @param sinceWallMillis since when it is disabled, or fails; 0 if that is unknown
     * @param gapWallMillis the time of a gap that has reached it, and that no operator has accepted
     * @param stale why its copies may differ from their sources after a migration; empty if nothing is known
     */
    public record Sink(
            GroupDelivery delivery,
            Failure disabled,
            Failure failure,
            Optional<HeldRow> held,
            long sinceWallMillis,
            boolean hangs,
            OptionalLong gapWallMillis,
            Failure stale,
            Verified verified,
            Optional<Unanswered> unanswered) {

        boolean hasSomethingToReport() {
            return !disabled.isEmpty()
                    || !failure.isEmpty()
                    || hangs
                    || gapWallMillis.isPresent()
                    || !stale.isEmpty()
                    || !verified.equals(Verified.NOTHING)
                    || unanswered.isPresent();
        }
    }

    /**
     * The tables that an archive cannot backfill.
     *
     * @param cause that of the first table
     * @param needsBackfill whether the archive would not notice soon that this cause is gone
     * @param accept the value of {@code --accept} that ends the alert for the tables which no backfill can help
     */
    public record Unanswered(List<String> tables, Failure cause, boolean needsBackfill, String accept) {}

    /**
     * @param differences how many rows of a copy are known to differ from the source
     * @param failure why the last verification of a sink with a schedule has no result; else empty
     */
    public record Verified(long differences, Failure failure) {
        public static final Verified NOTHING = new Verified(0, Failure.NONE);
    }
}
