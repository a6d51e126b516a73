package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.broker.features.archives.answers.AnswerRules;
import dev.penstock.broker.features.backups.BackupRules;
import dev.penstock.broker.features.deadletters.DeadLetterRules;
import dev.penstock.broker.features.defaults.Leftover;
import dev.penstock.broker.features.destinations.SinkRules;
import dev.penstock.broker.features.documents.DocumentRules;
import dev.penstock.broker.features.documents.TimerRules;
import dev.penstock.broker.features.groups.GroupRules;
import dev.penstock.broker.features.groups.UnclaimedRules;
import dev.penstock.broker.features.members.FitnessRules;
import dev.penstock.broker.features.members.MemberRules;
import dev.penstock.broker.features.sources.IdentityRules;
import dev.penstock.broker.features.sources.SourceRules;
import dev.penstock.broker.features.sources.UnloggedRules;
import dev.penstock.broker.features.verification.VerificationRules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Evaluates the alert rules of all features. Pure. */
public final class AlertRules {

    private AlertRules() {}

    /** All conditions that hold now. Their number does not grow with the number of groups. */
    static List<Finding> evaluate(ClusterView view, StateSurvey state, List<WorkWait> waits) {
        List<Finding> findings = new ArrayList<>(ClusterRules.evaluate(view));
        findings.addAll(MemberRules.evaluate(view));
        findings.addAll(FitnessRules.evaluate(view));
        findings.addAll(NodeRules.evaluate(view));
        findings.addAll(SourceRules.evaluate(view, state));
        findings.addAll(IdentityRules.evaluate(state));
        findings.addAll(UnloggedRules.evaluate(state));
        findings.addAll(UnclaimedRules.evaluate(state));
        findings.addAll(DocumentRules.evaluate(view, state));
        findings.addAll(TimerRules.evaluate(state));
        findings.addAll(Leftover.limited(state.formerDefaults(), view));
        Stream.of(
                        GroupRules.all(view, state.publications()),
                        DeadLetterRules.all(),
                        SinkRules.all(),
                        VerificationRules.all(),
                        AnswerRules.all())
                .flatMap(List::stream)
                .flatMap(rule -> rule.evaluate(view, state.groups()))
                .forEach(findings::add);
        state.backups()
                .filter(any -> !state.paused())
                .ifPresent(backups -> findings.addAll(BackupRules.evaluate(view, backups)));
        return WorkRules.addedTo(findings, waits, state).stream()
                .map(finding -> FitnessRules.explained(view, finding))
                .toList();
    }

    /** Whether a node counts for the majority, by what it reports now and by the alerts that are raised. */
    public static boolean isInStep(ClusterView view, AlertList raised, String node) {
        return MemberRules.isInStep(view, node)
                && MemberRules.OUT_OF_STEP.stream()
                        .noneMatch(code -> raised.find(code, node).isPresent());
    }
}
