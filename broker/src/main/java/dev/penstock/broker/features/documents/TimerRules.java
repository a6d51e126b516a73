package dev.penstock.broker.features.documents;

import dev.penstock.broker.base.alerts.AlertCode;
import dev.penstock.broker.base.alerts.Finding;
import dev.penstock.broker.base.alerts.StateSurvey;
import dev.penstock.broker.base.alerts.Subject;
import dev.penstock.broker.base.alerts.Words;
import dev.penstock.broker.base.status.DocumentStatus;
import dev.penstock.storage.model.DocumentProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The alert rules for timers. Pure. */
public final class TimerRules {
    private TimerRules() {}

    public static List<Finding> evaluate(StateSurvey state) {
        return state.documents().stream()
                .filter(one -> !state.paused() && one.isTimer())
                .flatMap(timer -> Stream.concat(broken(timer).stream(), oversized(timer).stream()))
                .toList();
    }

    private static Optional<Finding> broken(DocumentStatus timer) {
        return timer.progress()
                .problem()
                .filter(DocumentProgress.Problem::broken)
                .map(problem -> finding(
                        AlertCode.TIMER_BROKEN,
                        timer.name(),
                        "cannot fire: " + Words.ending(problem.text()),
                        "Repair the database, or change the timer with `penstock timers update " + timer.name()
                                + "`. The rows that have become due meanwhile then fire."));
    }

    public static Finding late(String name, String age, StateSurvey state) {
        String cause = state.documents().stream()
                .filter(one -> one.name().equals(name))
                .flatMap(timer -> timer.progress().problem().stream())
                .findFirst()
                .map(problem -> ": " + Words.ending(problem.text()))
                .orElse(".");
        return finding(
                AlertCode.TIMER_LATE,
                name,
                "is " + age + " late" + cause,
                "See that the source is streaming and that no session keeps the table locked. `penstock timers show "
                        + name + "` names a missing index.");
    }

    /** The summary has no keys, because they are values of rows. */
    private static Optional<Finding> oversized(DocumentStatus timer) {
        return timer.progress().oversized().equals(DocumentProgress.Oversized.NONE)
                ? Optional.empty()
                : Optional.of(finding(
                        AlertCode.DOCUMENT_TOO_LARGE,
                        timer.name(),
                        "has not fired rows above the limit of 16 MiB.",
                        "Run `penstock timers show " + timer.name()
                                + "` to see the keys. They fire when you leave out large columns or tables with `penstock timers update "
                                + timer.name() + "`."));
    }

    private static Finding finding(AlertCode code, String name, String predicate, String action) {
        return new Finding(code, new Subject(Subject.Kind.TIMER, name), "The timer " + name + " " + predicate, action);
    }
}
