package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.alerts.FailingMessage;
import dev.penstock.base.alerts.Stall;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.base.alerts.WithheldColumn;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Streams;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.engine.delivery.FilterFailures;
import dev.penstock.broker.engine.delivery.GroupActivity;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.archives.answers.AnswerRules;
import dev.penstock.broker.features.archives.answers.Answers;
import dev.penstock.broker.features.defaults.Leftover;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.SinkStatus;
import dev.penstock.broker.features.groups.AcceptedLoss;
import dev.penstock.broker.features.groups.UnclaimedRules;
import dev.penstock.broker.features.sources.BackfillAudience;
import dev.penstock.broker.features.sources.LackingRows;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.verification.VerificationRules;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableName;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link StateSurvey} from the store. With many groups a survey is used for longer, so that surveys take about a
 * hundredth of one processor. Used by one thread.
 */
public final class StateSurveyor {

    private static final int REST_TIMES_WORK = 100;
    private static final long LONGEST_REST_MILLIS = 5_000;

    /** A group counts as polled for this long after a receive. */
    private static final long POLLED_MILLIS = 60_000;

    /**
     * What only the leader knows of a group or a backfill. On other nodes there is nothing.
     *
     * @param missing tables and columns that a group needs and the source of this name does not publish
     * @param lacksFullIdentity by source and table
     * @param stalls by group id
     * @param failing by group id
     * @param unusedQueues by group id
     * @param activity by the name of a group
     * @param isSource whether a source of this name is configured or added
     */
    public record LeaderKnowledge(
            BiFunction<GroupState, String, GroupNeeds> missing,
            Function<GroupState, List<WithheldColumn>> withheld,
            FilterFailures filterFailures,
            BiPredicate<String, String> lacksFullIdentity,
            Function<StoredSink, SinkStatus> sinks,
            BiFunction<String, BackfillState, Optional<BackfillWait>> backfillWaits,
            Function<String, PublicationFacts> publications,
            BiFunction<MachineView, List<GroupState>, Map<Integer, Stall>> stalls,
            BiFunction<MachineView, List<GroupState>, Map<Integer, FailingMessage>> failing,
            BiFunction<MachineView, List<GroupState>, Map<Integer, UnusedQueue>> unusedQueues,
            Function<String, GroupActivity> activity,
            Predicate<String> isSource,
            WorkSurveyor work,
            Function<MachineView, List<Leftover>> leftovers) {}

    private final AppliedState state;
    private final LeaderKnowledge leader;
    private final Clock wallClock;
    private final LongSupplier nowMillis;
    private Map<Integer, RecentIncrease> filterFailures = new HashMap<>();
    private @Nullable StateSurvey last;
    private long dueMillis;

    /** @param nowMillis a monotonic clock */
    public StateSurveyor(AppliedState state, LeaderKnowledge leader, Clock wallClock, LongSupplier nowMillis) {
        this.state = state;
        this.leader = leader;
        this.wallClock = wallClock;
        this.nowMillis = nowMillis;
    }

    public StateSurvey survey() {
        long began = nowMillis.getAsLong();
        StateSurvey survey = last;
        if (survey == null || began >= dueMillis) {
            try (MachineView view = state.openView()) {
                long wallMillis = wallClock.millis();
                List<GroupState> groups = view.groups();
                List<DocumentStatus> documents = DocumentStatus.all(view, wallMillis);
                survey = new StateSurvey(unlimited(view), failedBackfills(view), groups(view, groups, began))
                        .withCopies(BackfillAudience.sourcesWithCopies(view))
                        .withDocuments(documents)
                        .withWork(new DueWork.Survey(
                                view.appliedTerm(), began, leader.work.survey(view, groups, documents, wallMillis)))
                        .withOmitted(omitted(view))
                        .withFormerDefaults(Leftover.findings(leader.leftovers.apply(view)))
                        .withUnclaimed(UnclaimedRules.survey(view, leader.isSource, wallMillis))
                        .withPublications(view.sources().stream()
                                .map(SourceState::name)
                                .collect(Collectors.toMap(name -> name, leader.publications)))
                        .withPause(view.takeover().paused());
            }
            last = survey;
            dueMillis = began + Math.min(LONGEST_REST_MILLIS, REST_TIMES_WORK * (nowMillis.getAsLong() - began));
        }
        return survey;
    }

    private static Map<String, List<LargeValues.Omitted>> omitted(MachineView view) {
        Map<String, List<LargeValues.Omitted>> bySource = new TreeMap<>();
        view.sources()
                .forEach(source -> bySource.put(
                        source.name(), view.largeValues(source.streamId()).recent()));
        return bySource;
    }

    private static List<String> unlimited(MachineView view) {
        return Streams.withSource(view).stream()
                .filter(stream -> view.trims().keepsEverything(stream))
                .map(StreamState::name)
                .toList();
    }

    private List<StateSurvey.FailedBackfill> failedBackfills(MachineView view) {
        List<StateSurvey.FailedBackfill> failed = new ArrayList<>();
        for (StreamState stream : view.streams()) {
            Map<String, BackfillState> newest = new TreeMap<>();
            for (BackfillState one : view.backfills(stream.id())) {
                String table = TableName.text(one.schema(), one.table());
                // A backfill that a sink takes for itself has the sink's alert, and makes up for no other.
                if (!CopyRecords.answersFor(view, one) && !Answers.answersFor(view, one)) {
                    newest.put(table, one);
                }
                leader.backfillWaits()
                        .apply(stream.name(), one)
                        .ifPresent(wait -> failed.add(new StateSurvey.FailedBackfill(
                                stream.name(),
                                table,
                                groupOf(view, one),
                                !one.where().isEmpty(),
                                wait.cause(),
                                0,
                                Optional.of(wait.kind()))));
            }
            newest.forEach((table, one) -> {
                if (one.phase() == BackfillState.Phase.FAILED && LackingRows.after(view, one, newest)) {
                    failed.add(new StateSurvey.FailedBackfill(
                            stream.name(),
                            table,
                            groupOf(view, one),
                            !one.where().isEmpty(),
                            PlainTexts.note(one.reason()),
                            one.changedWallMillis(),
                            Optional.empty()));
                }
            });
        }
        return failed;
    }

    private static Optional<String> groupOf(MachineView view, BackfillState backfill) {
        return view.group(backfill.groupId()).map(GroupState::name);
    }

    private List<StateSurvey.Group> groups(MachineView view, List<GroupState> all, long now) {
        Map<Integer, String> streams =
                view.streams().stream().collect(Collectors.toMap(StreamState::id, StreamState::name));
        Map<String, StateSurvey.Sink> sinks =
                StoredSink.all(view).stream().collect(Collectors.toMap(StoredSink::name, sink -> sink(view, sink)));
        Set<Integer> waiting = LateGroups.of(view, all, wallClock.millis() - StateSurvey.WAITING_MILLIS);
        Map<Integer, Stall> stalls = leader.stalls.apply(view, all);
        Map<Integer, FailingMessage> failing = leader.failing.apply(view, all);
        Map<Integer, UnusedQueue> unused = leader.unusedQueues.apply(view, all);
        Map<Integer, Long> failures = recentFilterFailures(all, now);
        return all.stream()
                .map(group -> {
                    String stream = streams.getOrDefault(group.streamId(), "");
                    GroupNeeds needs = leader.missing.apply(group, stream);
                    long failed = failures.getOrDefault(group.id(), 0L);
                    // Large values can be rare, so the alert stays until its cause is gone.
                    Optional<UnsentValue> unsent = leader.filterFailures
                            .lastUnsent(group)
                            .filter(value -> failed > 0 || leader.lacksFullIdentity.test(stream, value.table()));
                    return new StateSurvey.Group(
                            group.name(),
                            stream,
                            AcceptedLoss.lostSince(view, group),
                            group.losses().lastWallMillis(),
                            group.deadLetters(),
                            needs.all(),
                            leader.withheld.apply(group),
                            failed,
                            waiting.contains(group.id()),
                            Optional.ofNullable(stalls.get(group.id())),
                            Optional.ofNullable(failing.get(group.id())),
                            Optional.ofNullable(sinks.get(group.name())),
                            new StateSurvey.Unsent(
                                    needs.hazards(),
                                    needs.equals(GroupNeeds.MET) ? Set.of() : AcceptedRisks.of(group.config()),
                                    unsent),
                            Optional.ofNullable(unused.get(group.id())),
                            awaitedPast(view, group, sinks.containsKey(group.name())));
                })
                .filter(StateSurvey.Group::hasSomethingToReport)
                .sorted(Comparator.comparing(StateSurvey.Group::name))
                .toList();
    }

    /** The endpoint of a webhook does not poll, so it counts as waiting until the webhook is paused. */
    private OptionalLong awaitedPast(MachineView view, GroupState group, boolean isPushed) {
        if (group.paused() || !GroupEnd.isReached(group)) {
            return OptionalLong.empty();
        }
        GroupActivity activity = leader.activity.apply(group.name());
        boolean isPolled =
                activity.waitingReceives() > 0 || wallClock.millis() - activity.lastReceiveWallMillis() < POLLED_MILLIS;
        return isPushed || isPolled
                ? OptionalLong.of(
                        view.numbering(group.streamId()).shown(group.config().endOffset()))
                : OptionalLong.empty();
    }

    private Map<Integer, Long> recentFilterFailures(List<GroupState> groups, long now) {
        Map<Integer, Long> recent = new HashMap<>();
        Map<Integer, RecentIncrease> kept = new HashMap<>();
        for (GroupState group : groups) {
            long total = leader.filterFailures.of(group.id());
            if (total > 0) {
                RecentIncrease increase = filterFailures.getOrDefault(group.id(), new RecentIncrease());
                kept.put(group.id(), increase);
                recent.put(group.id(), increase.observe(total, now));
            }
        }
        filterFailures = kept;
        return recent;
    }

    private StateSurvey.Sink sink(MachineView view, StoredSink sink) {
        GroupState group = sink.group();
        Failure stale = CopyRecords.trouble(view, group, wallClock.millis())
                .map(PlainTexts::note)
                .orElse(Failure.NONE);
        SinkStatus status = leader.sinks.apply(sink);
        OptionalLong gap = sink.fields()
                .gap()
                .map(found -> OptionalLong.of(found.wallMillis()))
                .orElse(OptionalLong.empty());
        if (group.paused()) {
            return new StateSurvey.Sink(
                    sink.kind().delivery(),
                    sink.disabled(),
                    Failure.NONE,
                    Optional.empty(),
                    group.changedWallMillis(),
                    status.hangs(),
                    gap,
                    stale,
                    VerificationRules.survey(view, sink),
                    Optional.empty());
        }
        Failure failure = status.fault().isEmpty() ? status.failure() : status.fault();
        return new StateSurvey.Sink(
                sink.kind().delivery(),
                Failure.NONE,
                failure,
                status.held().map(held -> new StateSurvey.HeldRow(held.inWords(), held.key())),
                status.held().map(HeldEvent::sinceWallMillis).orElse(sink.failingSinceWallMillis()),
                status.hangs(),
                gap,
                stale,
                VerificationRules.survey(view, sink),
                AnswerRules.survey(view, group, wallClock.millis()));
    }
}
