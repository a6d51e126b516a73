package dev.penstock.broker.features.deadletters;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.StateSurvey.Group;
import dev.penstock.base.alerts.Words;
import java.util.List;

/** The alert rules for dead letters. Pure. */
public final class DeadLetterRules {

    private DeadLetterRules() {}

    public static List<GroupRule> all() {
        return List.of(
                new GroupRule(AlertCode.DEAD_LETTERS, group -> group.deadLetters() > 0, DeadLetterRules::deadLetters));
    }

    private static Finding deadLetters(Group group) {
        return new Finding(
                AlertCode.DEAD_LETTERS,
                group.subject(),
                "The " + Words.called(group) + " has " + Words.count(group.deadLetters(), "dead letter") + ".",
                "Fix the cause that `penstock dead-letters list " + group.name()
                        + "` shows, then run `penstock dead-letters redrive " + group.name() + "`, or delete them with"
                        + " `penstock dead-letters purge " + group.name() + " --all`.");
    }
}
