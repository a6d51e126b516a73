package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.documents.DocumentRules;
import dev.penstock.broker.features.documents.TimerRules;
import dev.penstock.broker.features.sources.SourceRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The rule beneath all others: due work that waits too long for Penstock is a warning, whatever the cause is. Pure. */
final class WorkRules {

    /** Longer than a fail-over, a burst of writes or the default timeout of a request. */
    private static final long LIMIT_MILLIS = TimeUnit.MINUTES.toMillis(2);

    /** The warnings that explain why work waits. */
    private static final Set<AlertCode> CAUSES = Set.of(
            AlertCode.SOURCE_RETRYING,
            AlertCode.SOURCE_STALLED,
            AlertCode.SOURCE_UNOBSERVED,
            AlertCode.BACKFILL_FAILING,
            AlertCode.GROUP_STALLED,
            AlertCode.WEBHOOK_FAILING,
            AlertCode.SINK_FAILING);

    /** The alerts that say why a consumer gets no further. */
    private static final Set<AlertCode> STANDSTILLS =
            Set.of(AlertCode.GROUP_STALLED, AlertCode.WEBHOOK_FAILING, AlertCode.SINK_DISABLED, AlertCode.WORK_STALLED);

    private static final String START_AGAIN =
            " If nothing explains it, keep the leader's log, and start the work on another node with `penstock cluster transfer-leader NODE`.";

    private WorkRules() {}

    /**
     * Returns the findings of all other rules together with those of due work.
     *
     * @param others a critical one for the same subject says enough
     */
    static List<Finding> addedTo(List<Finding> others, List<WorkWait> waits, StateSurvey state) {
        List<Finding> all = new ArrayList<>(others);
        Map<Boolean, List<WorkWait>> ofReplays = waits.stream()
                .filter(WorkRules::isOverdue)
                .collect(Collectors.partitioningBy(wait -> wait.worker().kind() == Worker.Kind.REPLAY));
        all.addAll(evaluate(ofReplays.getOrDefault(false, List.of()), waits, state, others));
        ofReplays.getOrDefault(true, List.of()).stream()
                .limit(GroupRule.MOST_SUBJECTS)
                .forEach(wait -> addReplay(all, finding(wait, waits, state)));
        return all;
    }

    /** One alert speaks for a consumer, so one that names the cause also tells of the replay. */
    private static void addReplay(List<Finding> all, Finding replay) {
        for (int i = 0; i < all.size(); i++) {
            Finding cause = all.get(i);
            if (cause.subject().equals(replay.subject()) && STANDSTILLS.contains(cause.code())) {
                all.set(
                        i,
                        new Finding(
                                cause.code(),
                                cause.subject(),
                                cause.summary().then(" ").then(replay.summary()),
                                cause.fix() + " " + endOfReplay(replay.subject().name()),
                                cause.beganWallMillis()));
                return;
            }
        }
        all.add(replay);
    }

    private static String endOfReplay(String group) {
        return "To end the replay and its hold, run `penstock replay " + group
                + " --cancel`, which says how to correct the rows that it leaves.";
    }

    private static boolean isOverdue(WorkWait wait) {
        long limit =
                wait.worker().kind() == Worker.Kind.TIMER && !wait.work().lane().isStep()
                        ? DocumentStatus.LATE_MILLIS
                        : LIMIT_MILLIS;
        return wait.heldMillis() > limit + wait.work().graceMillis();
    }

    private static List<Finding> evaluate(
            List<WorkWait> overdue, List<WorkWait> waits, StateSurvey state, List<Finding> others) {
        Map<List<Object>, Finding> found = new LinkedHashMap<>();
        for (WorkWait wait : overdue) {
            if (found.size() < GroupRule.MOST_SUBJECTS) {
                explained(finding(wait, waits, state), others)
                        .ifPresent(finding -> found.putIfAbsent(List.of(finding.code(), finding.subject()), finding));
            }
        }
        return List.copyOf(found.values());
    }

    private static Optional<Finding> explained(Finding plain, List<Finding> others) {
        List<AlertCode> known = others.stream()
                .filter(other -> other.subject().equals(plain.subject()))
                .map(Finding::code)
                .toList();
        if (known.stream().anyMatch(code -> code == plain.code() || code.severity() == Severity.CRITICAL)) {
            return Optional.empty();
        }
        String fix = known.stream()
                .filter(CAUSES::contains)
                .findFirst()
                .map(code -> "See `" + code.word() + "` for a known cause. " + plain.fix())
                .orElse(plain.fix());
        return Optional.of(new Finding(plain.code(), plain.subject(), plain.summary(), fix));
    }

    private static Finding finding(WorkWait wait, List<WorkWait> all, StateSurvey state) {
        String name = wait.worker().name();
        String age = Words.duration(wait.work().ageMillis());
        String held = Words.duration(wait.heldMillis());
        return switch (wait.worker().kind()) {
            case SOURCE -> SourceRules.lagging(name, age);
            case DOCUMENTS -> DocumentRules.behind(name, age);
            case TIMER -> TimerRules.late(name, age, state);
            // A new leader would begin a table without a key again, so that is not advised.
            case BACKFILL ->
                new Finding(
                        AlertCode.WORK_STALLED,
                        Subject.source(name),
                        "Backfill " + wait.worker().backfill() + " of source " + name
                                + " has come no nearer to its end for " + held + ".",
                        "Run `penstock backfill ls --source " + name
                                + "`. If its count of rows still rises, it is repeating rows.");
            case FILL ->
                stalled(
                        new Subject(Subject.Kind.STREAM, name),
                        "The stream " + name + " has got no event from its archive for " + held + ".",
                        "Run `penstock archive fills` to see the cause.");
            case REPLAY ->
                new Finding(
                        AlertCode.WORK_STALLED,
                        new Subject(
                                all.stream()
                                                .anyMatch(other ->
                                                        other.worker().equals(new Worker(Worker.Kind.WEBHOOK, name)))
                                        ? Subject.Kind.WEBHOOK
                                        : Subject.Kind.GROUP,
                                name),
                        "The replay into " + name + " has not got past its oldest message for " + held
                                + ", and holds the stream beyond its retention.",
                        "Run `penstock groups messages " + name
                                + "` to see what waits. A replay needs a consumer that runs and has no backlog. "
                                + endOfReplay(name));
            case GROUP ->
                stalled(
                        new Subject(Subject.Kind.GROUP, name),
                        "The group " + name + " has not handed out a due message for " + held
                                + ", although its consumers have room.",
                        "Run `penstock groups messages " + name + "` to see what waits.");
            case WEBHOOK ->
                stalled(
                        new Subject(Subject.Kind.WEBHOOK, name),
                        "Webhook " + name + " has not got past its oldest event for " + held + ".",
                        "Run `penstock webhooks attempts " + name + "` to see the last requests.");
            case SINK ->
                stalled(
                        new Subject(Subject.Kind.SINK, name),
                        "Sink " + name
                                + (wait.work().lane().isStep()
                                        ? " has got no further with the existing rows for "
                                        : " has not got past its oldest event for ")
                                + held + ".",
                        "Run `penstock sinks test " + name + "`, and look for locks at the destination.");
        };
    }

    private static Finding stalled(Subject subject, String summary, String fix) {
        return new Finding(AlertCode.WORK_STALLED, subject, summary, fix + START_AGAIN);
    }
}
