package dev.penstock.broker.features.archives.answers;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The alert for tables that an archive cannot backfill. Pure. */
public final class AnswerRules {

    private AnswerRules() {}

    /** An archive that takes no backfills promises no answers, so it has no alert. */
    public static Optional<StateSurvey.Unanswered> survey(MachineView view, GroupState sink, long wallMillis) {
        if (!Answers.takesBackfills(view, sink)) {
            return Optional.empty();
        }
        Set<Risk> accepted = AcceptedRisks.of(sink.config());
        List<Answer> tables = Answers.of(view, sink, wallMillis).tables().stream()
                .filter(one -> one.step() == Answer.Step.FAILED
                        || (one.step() == Answer.Step.USELESS && !accepted.contains(Risk.UNANSWERED_TABLES)))
                .sorted(Comparator.comparing(Answer::step))
                .toList();
        return tables.stream()
                .findFirst()
                .map(first -> new StateSurvey.Unanswered(
                        tables.stream().map(one -> one.table().text()).toList(),
                        first.obstacle(),
                        first.step() == Answer.Step.FAILED,
                        AcceptedRisks.option(accepted, Stream.of(Risk.UNANSWERED_TABLES))));
    }

    public static List<GroupRule> all() {
        return List.of(
                new GroupRule(AlertCode.ARCHIVE_UNANSWERED, group -> of(group).isPresent(), AnswerRules::unanswered));
    }

    private static Optional<StateSurvey.Unanswered> of(StateSurvey.Group group) {
        return group.sink().flatMap(StateSurvey.Sink::unanswered);
    }

    private static Finding unanswered(StateSurvey.Group group) {
        StateSurvey.Unanswered found = of(group).orElseThrow();
        String name = group.name();
        String table = found.tables().getFirst();
        List<String> others = found.tables().subList(1, found.tables().size());
        String fix = found.needsBackfill()
                ? "Remove the cause, and run `penstock backfill start " + Words.tableArgument(table) + " --source "
                        + group.stream() + " --group " + name + "`. Otherwise the archive tries again within a day."
                : "Remove the cause, and the archive takes a backfill by itself. If you need only the changes of such tables, run `penstock groups update "
                        + name + " --accept " + found.accept() + "`.";
        return new Finding(
                AlertCode.ARCHIVE_UNANSWERED,
                group.subject(),
                Words.ending(
                        "Archive " + name + " cannot keep the history of " + table + " ready for --as-of, because ",
                        found.cause()),
                others.isEmpty()
                        ? fix
                        : fix + " `penstock sinks show " + name + "` has the causes for " + Words.names(others) + ".");
    }
}
