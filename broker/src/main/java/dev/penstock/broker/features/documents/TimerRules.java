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
                .flatMap(timer -> Stream.concat(late(timer).stream(), oversized(timer).stream()))
                .toList();
    }

    private static Optional<Finding> late(DocumentStatus timer) {
        String name = timer.name();
        String cause = timer.progress()
                .problem()
                .map(problem -> ": " + Words.ending(problem.text()))
                .orElse(".");
        if (timer.progress().isBroken()) {
            return finding(
                    AlertCode.TIMER_BROKEN,
                    timer,
                    "cannot fire" + cause,
                    "Repair the database, or change the timer with `penstock timers update " + name
                            + "`. The rows that have become due meanwhile then fire.");
        }
        return timer.isLate()
                ? finding(
                        AlertCode.TIMER_LATE,
                        timer,
                        "is " + Words.duration(timer.lagMillis()) + " late" + cause,
                        "See that the source is streaming and that no session keeps the table locked. `penstock timers show "
                                + name + "` names a missing index.")
                : Optional.empty();
    }

    /** The summary has no keys, because they are values of rows. */
    private static Optional<Finding> oversized(DocumentStatus timer) {
        return timer.progress().oversized().equals(DocumentProgress.Oversized.NONE)
                ? Optional.empty()
                : finding(
                        AlertCode.DOCUMENT_TOO_LARGE,
                        timer,
                        "has not fired rows above the limit of 16 MiB.",
                        "Run `penstock timers show " + timer.name()
                                + "` to see the keys. They fire when you leave out large columns or tables with `penstock timers update "
                                + timer.name() + "`.");
    }

    private static Optional<Finding> finding(AlertCode code, DocumentStatus timer, String predicate, String action) {
        return Optional.of(new Finding(
                code,
                new Subject(Subject.Kind.TIMER, timer.name()),
                "The timer " + timer.name() + " " + predicate,
                action));
    }
}
