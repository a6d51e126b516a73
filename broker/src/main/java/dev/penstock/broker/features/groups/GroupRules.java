package dev.penstock.broker.features.groups;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.FailingMessage;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.Stall;
import dev.penstock.base.alerts.StateSurvey.Group;
import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.base.alerts.WithheldColumn;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.Offsets;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The alert rules for every group, whoever receives its messages. Pure. */
public final class GroupRules {

    /** A loss that nobody accepts is shown for this long after the last lost message. */
    public static final long LOSS_SHOWN_MILLIS = TimeUnit.DAYS.toMillis(7);

    private GroupRules() {}

    public static List<GroupRule> all(ClusterView view, Map<String, PublicationFacts> publications) {
        return List.of(
                new GroupRule(
                        AlertCode.MESSAGES_LOST,
                        group -> group.lost() > 0 && view.wallMillis() - group.lostWallMillis() < LOSS_SHOWN_MILLIS,
                        GroupRules::lost),
                new GroupRule(
                        AlertCode.NAMES_UNPUBLISHED,
                        group -> !group.missing().isEmpty(),
                        group -> missing(group, publications.getOrDefault(group.stream(), PublicationFacts.UNKNOWN))),
                new GroupRule(
                        AlertCode.RISK_NOT_ACCEPTED,
                        group -> !group.unsent().hazards().isEmpty(),
                        GroupRules::atRisk),
                new GroupRule(
                        AlertCode.VALUES_WITHHELD, group -> !group.withheld().isEmpty(), GroupRules::withheld),
                new GroupRule(AlertCode.FILTER_FAILING, Group::filterFails, GroupRules::filter),
                new GroupRule(
                        AlertCode.GROUP_STALLED,
                        group -> group.stall().isPresent() || group.failing().isPresent(),
                        GroupRules::stalled),
                new GroupRule(
                        AlertCode.GROUP_FINISHED, group -> group.awaitedPast().isPresent(), GroupRules::finished),
                new GroupRule(AlertCode.MESSAGES_WAITING, Group::waits, GroupRules::waiting),
                new GroupRule(AlertCode.QUEUE_UNUSED, group -> group.unused().isPresent(), GroupRules::unused));
    }

    private static Finding lost(Group group) {
        return new Finding(
                        AlertCode.MESSAGES_LOST,
                        group.subject(),
                        "Retention has deleted up to " + Words.count(group.lost(), "message") + " that "
                                + Words.called(group) + " had not acknowledged.",
                        "To prevent further losses, lengthen the retention or run `penstock groups update "
                                + group.name()
                                + " --retention hold`; a backfill brings the current rows. Then end this alert with"
                                + " `penstock groups accept-loss " + group.name() + "`.")
                .since(group.lostWallMillis());
    }

    private static Finding missing(Group group, PublicationFacts publication) {
        Map<String, PublicationFacts.Unpublished> existing = publication.unpublished();
        Optional<String> addable = group.missing().stream()
                .filter(name -> existing.containsKey(name) && existing.get(name).kind() == PublicationFacts.Kind.TABLE)
                .findFirst();
        String cure = addable.map(table -> "Publish the table with `penstock sources add-table " + group.stream() + " "
                        + Words.tableArgument(TableName.parse(table).exactText()) + "`, or correct the group")
                .orElse(
                        group.unsent().accepted().contains(Risk.UNKNOWN_NAMES)
                                ? "If it only waits for its migration, the alert ends when these names are published. Otherwise correct the group or the publication"
                                : "Correct the group or the publication");
        return new Finding(
                AlertCode.NAMES_UNPUBLISHED,
                group.subject(),
                "The " + Words.called(group) + " names tables or columns that source " + group.stream()
                        + " does not publish: " + Words.names(group.missing()) + ".",
                cure + "; `penstock groups show " + group.name() + "` has the details."
                        + " After you correct the group, a seek brings back the events that it has passed."
                        + " What was not published is not in the stream, and needs a backfill.");
    }

    /** The causes quote expressions, which not every reader of alerts may see. */
    private static Finding atRisk(Group group) {
        List<Hazard> hazards = group.unsent().hazards();
        String risks = hazards.stream().map(one -> one.risk().word()).distinct().collect(Collectors.joining(","));
        String cure = hazards.stream()
                .filter(one -> !one.needsFullIdentity().isEmpty())
                .findFirst()
                .map(one -> one.sqlOfOwner()
                        .map(sql -> "Run `" + sql + "` as the owner of the tables. ")
                        .orElse("Run `penstock sources replica-identity --table "
                                + Words.tableArgument(one.needsFullIdentity().getFirst()) + " " + group.stream()
                                + "`. "))
                .orElse("");
        List<Risk> acceptable = hazards.stream()
                .filter(one -> one.acceptable() == Hazard.Acceptable.YES)
                .map(Hazard::risk)
                .toList();
        String offer = acceptable.isEmpty()
                ? ""
                : " To accept the limitation instead, run `penstock groups update " + group.name() + " --accept "
                        + AcceptedRisks.option(group.unsent().accepted(), acceptable.stream()) + "`.";
        return new Finding(
                AlertCode.RISK_NOT_ACCEPTED,
                group.subject(),
                "The " + Words.called(group) + " can get wrong results, for which a new one would be refused: " + risks
                        + ".",
                cure + "The command `penstock groups show " + group.name() + "` has the causes and their fixes."
                        + offer);
    }

    private static Finding withheld(Group group) {
        WithheldColumn first = group.withheld().get(0);
        int more = group.withheld().size() - 1;
        return new Finding(
                AlertCode.VALUES_WITHHELD,
                group.subject(),
                "The " + Words.called(group) + " withholds values of " + first.name() + ", because " + first.reason()
                        + ".",
                first.fix(group.name())
                        + (more == 0
                                ? ""
                                : " `penstock groups show " + group.name() + "` lists "
                                        + Words.count(more, "more column") + "."));
    }

    private static Finding filter(Group group) {
        if (group.unsent().value().isPresent()) {
            UnsentValue value = group.unsent().value().get();
            return new Finding(
                    AlertCode.FILTER_FAILING,
                    group.subject(),
                    "The filter of " + Words.called(group) + " reads the column " + value.column() + " of "
                            + value.table()
                            + (value.isOld()
                                    ? ", whose old values Postgres does not send. The deletes and updates that it cannot decide become dead letters."
                                    : ", whose large values Postgres does not send when they are unchanged. Such updates become dead letters."),
                    "Run " + value.cure(group.stream()) + ", so that later changes have these values.");
        }
        return new Finding(
                AlertCode.FILTER_FAILING,
                group.subject(),
                "The filter of " + Words.called(group) + " fails on events, which become dead letters.",
                "Find the cause with `penstock dead-letters list " + group.name() + "`, run `penstock groups update "
                        + group.name() + " --where EXPRESSION`, and redrive them.");
    }

    /** The stall of a whole group explains more than one of its messages does, except that a truncate has a way out of its own. */
    private static Finding stalled(Group group) {
        Optional<Finding> ofAll = group.stall().map(stall -> finishesNothing(group, stall));
        if (group.failing().isEmpty()) {
            return ofAll.orElseThrow();
        }
        FailingMessage message = group.failing().get();
        Failure summary = ofAll.map(all -> all.summary().then(" The "))
                .orElseGet(() -> Failure.of("In the " + Words.called(group) + ", the "))
                .then(message.event())
                .then(" has failed " + Words.count(message.failures(), "time"))
                .then(Words.ending("", cause(message)));
        String fix = ofAll.filter(_ -> !message.isTruncate()).map(Finding::fix).orElseGet(() -> fix(group, message));
        return new Finding(AlertCode.GROUP_STALLED, group.subject(), summary, fix);
    }

    private static Failure cause(FailingMessage message) {
        if (!message.error().isEmpty()) {
            return Failure.of(", and has an error").quoting(": " + message.error());
        }
        return Failure.of(
                message.hasExpired()
                        ? ", because its lease ran out without an acknowledgement"
                        : ", and its consumer has reported no error");
    }

    private static String fix(Group group, FailingMessage message) {
        String discard = "`penstock groups discard " + group.name() + " " + message.offset() + "`.";
        if (message.isTruncate()) {
            return "Make the consumer accept the truncate, because an order holds back all later changes of its table."
                    + " If the consumer keeps no copy of the table and needs no truncate, skip it with " + discard;
        }
        return "Correct the consumer, or what it calls; `penstock groups messages " + group.name()
                + "` shows the messages and their errors."
                + (group.sink().isPresent() ? " Then run `penstock webhooks retry-now " + group.name() + "`." : "")
                + " If this message can never succeed, give it up with " + discard;
    }

    private static Finding finishesNothing(Group group, Stall stall) {
        String messages = Words.count(stall.count(), "message");
        String cause = switch (stall.cause()) {
            case HANDLERS_FAIL -> "its handlers have failed " + Words.count(stall.count(), "time");
            case HANDLERS_POSTPONE -> "its handlers have asked for a later retry " + Words.count(stall.count(), "time");
            case LEASES_EXPIRE -> Words.count(stall.count(), "lease") + " expired without an acknowledgement";
            case LEASES_EXTENDED ->
                "its handlers hang or are slow, and keep extending " + Words.count(stall.count(), "lease");
            case LEASES_HELD -> "its consumers hold " + messages + " and do not respond";
            case RETRIES_DELAYED -> "it waits for the retry of " + messages;
            case MESSAGES_RETURNED -> "its consumers have received " + messages + " and acknowledged none";
        };
        String fix = switch (stall.cause()) {
            case HANDLERS_FAIL, RETRIES_DELAYED ->
                "Correct the handlers, or set max_deliveries to make dead letters of such messages";
            case HANDLERS_POSTPONE -> "Look at what the handlers are waiting for";
            case LEASES_EXPIRE, MESSAGES_RETURNED ->
                "Look for errors and crashes of the consumers, or raise the visibility timeout";
            case LEASES_EXTENDED, LEASES_HELD ->
                "Restart the consumers, or raise the visibility timeout if a job takes this long";
        };
        return new Finding(
                AlertCode.GROUP_STALLED,
                group.subject(),
                "The " + Words.called(group) + " has finished no message for " + Words.duration(stall.millis())
                        + ", because " + cause + "."
                        + (stall.blocked() ? " Its order holds back the later messages." : "")
                        + (stall.usedLimit() == 0
                                ? ""
                                : " Its limit of " + Words.count(stall.usedLimit(), "message")
                                        + " in flight is used up."),
                fix + "; `penstock groups messages " + group.name() + "` shows the messages and their errors.");
    }

    private static Finding finished(Group group) {
        String end = Offsets.format(group.awaitedPast().orElseThrow());
        boolean isPushed = group.sink().isPresent();
        return new Finding(
                AlertCode.GROUP_FINISHED,
                group.subject(),
                "The " + Words.called(group) + " has finished, because it ends before the offset " + end + ". "
                        + (isPushed ? "Its endpoint gets" : "Consumers still poll it, but get") + " no later change.",
                "To let it go on from there, run `penstock groups seek " + group.name() + " --at " + end
                        + " --no-end`. If its work is done, "
                        + (isPushed ? "pause or delete the webhook." : "stop its consumers."));
    }

    private static Finding waiting(Group group) {
        return new Finding(
                AlertCode.MESSAGES_WAITING,
                group.subject(),
                "The " + Words.called(group) + " has not got past an event that is more than an hour old.",
                "Start or speed up its consumers; `penstock groups messages " + group.name() + "` shows what waits.");
    }

    private static Finding unused(Group group) {
        UnusedQueue queue = group.unused().orElseThrow();
        return new Finding(
                AlertCode.QUEUE_UNUSED,
                group.subject(),
                "Consumers poll the queue " + queue.name() + ", which gets no changes, and no message was sent to it."
                        + queue.meant()
                                .map(meant -> " They may mean the queue " + meant + ".")
                                .orElse(""),
                "If the name is right, the first message ends this alert. A framework creates such a queue for a wrong name. In that case give the consumers the queue "
                        + queue.meant().orElse("that they need")
                        + ", and then run `penstock groups delete " + group.name() + "`.");
    }
}
