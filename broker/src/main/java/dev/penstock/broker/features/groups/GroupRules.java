package dev.penstock.broker.features.groups;

import dev.penstock.broker.base.alerts.AlertCode;
import dev.penstock.broker.base.alerts.ClusterView;
import dev.penstock.broker.base.alerts.Finding;
import dev.penstock.broker.base.alerts.StateSurvey;
import dev.penstock.broker.base.alerts.StateSurvey.Endpoint;
import dev.penstock.broker.base.alerts.StateSurvey.Group;
import dev.penstock.broker.base.alerts.StateSurvey.Sink;
import dev.penstock.broker.base.alerts.Words;
import dev.penstock.broker.features.destinations.SinkRules;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for groups, webhooks and sinks. Pure. */
public final class GroupRules {

    /** For each code. One more finding counts the others, so that responses and metrics stay small. */
    static final int MOST_SUBJECTS = 50;

    /** A loss that nobody accepts is shown for this long after the last lost message. */
    public static final long LOSS_SHOWN_MILLIS = TimeUnit.DAYS.toMillis(7);

    private record Rule(AlertCode code, Predicate<Group> applies, Function<Group, Finding> finding) {}

    private GroupRules() {}

    public static List<Finding> evaluate(ClusterView view, StateSurvey state) {
        return Stream.of(
                        new Rule(
                                AlertCode.MESSAGES_LOST,
                                group -> group.lost() > 0
                                        && view.wallMillis() - group.lostWallMillis() < LOSS_SHOWN_MILLIS,
                                GroupRules::lost),
                        new Rule(AlertCode.DEAD_LETTERS, group -> group.deadLetters() > 0, GroupRules::deadLetters),
                        new Rule(
                                AlertCode.NAMES_UNPUBLISHED,
                                group -> !group.missing().isEmpty(),
                                GroupRules::missing),
                        new Rule(AlertCode.FILTER_FAILING, group -> group.filterFailures() > 0, GroupRules::filter),
                        new Rule(AlertCode.MESSAGES_WAITING, Group::waits, GroupRules::waiting),
                        new Rule(
                                AlertCode.WEBHOOK_DISABLED,
                                group -> has(group, Endpoint::disabled),
                                GroupRules::disabled),
                        new Rule(
                                AlertCode.WEBHOOK_FAILING, group -> has(group, Endpoint::failure), GroupRules::failing),
                        ofSinks(
                                AlertCode.SINK_DISABLED,
                                sink -> !sink.disabled().isEmpty(),
                                SinkRules::disabled),
                        ofSinks(
                                AlertCode.SINK_FAILING,
                                sink -> !sink.failure().isEmpty() && !sink.hangs(),
                                SinkRules::failing),
                        ofSinks(AlertCode.SINK_HANGING, Sink::hangs, SinkRules::hanging),
                        ofSinks(AlertCode.SINK_GAP, sink -> sink.gapWallMillis().isPresent(), SinkRules::gap))
                .flatMap(rule -> apply(rule, view, state.groups()))
                .toList();
    }

    private static Rule ofSinks(AlertCode code, Predicate<Sink> applies, Function<Group, Finding> finding) {
        return new Rule(code, group -> group.sink().filter(applies).isPresent(), finding);
    }

    private static boolean has(Group group, Function<Endpoint, String> text) {
        return group.endpoint().map(text).filter(said -> !said.isEmpty()).isPresent();
    }

    private static Stream<Finding> apply(Rule rule, ClusterView view, List<Group> groups) {
        List<Group> affected = groups.stream().filter(rule.applies).toList();
        Stream<Finding> named = affected.stream().limit(MOST_SUBJECTS).map(rule.finding);
        if (affected.size() <= MOST_SUBJECTS) {
            return named;
        }
        Finding others = new Finding(
                rule.code,
                view.cluster(),
                "This alert applies to " + Words.count(affected.size() - MOST_SUBJECTS, "more group") + ".",
                "Fix the groups that are listed, and the next ones appear. `penstock groups ls` lists all groups.");
        return Stream.concat(named, Stream.of(others));
    }

    private static String called(Group group) {
        return group.subject().kind().word() + " " + group.name();
    }

    private static Finding lost(Group group) {
        return new Finding(
                        AlertCode.MESSAGES_LOST,
                        group.subject(),
                        "Retention has deleted up to " + Words.count(group.lost(), "message") + " that " + called(group)
                                + " had not acknowledged.",
                        "To prevent further losses, lengthen the retention or run `penstock groups update "
                                + group.name()
                                + " --retention hold`; a backfill brings the current rows. Then end this alert with"
                                + " `penstock groups accept-loss " + group.name() + "`.")
                .since(group.lostWallMillis());
    }

    private static Finding deadLetters(Group group) {
        return new Finding(
                AlertCode.DEAD_LETTERS,
                group.subject(),
                "The " + called(group) + " has " + Words.count(group.deadLetters(), "dead letter")
                        + ", whose deliveries have all failed.",
                "Fix the consumer, then run `penstock dead-letters redrive " + group.name() + "`, or delete them with"
                        + " `penstock dead-letters purge " + group.name() + "`.");
    }

    private static Finding missing(Group group) {
        return new Finding(
                AlertCode.NAMES_UNPUBLISHED,
                group.subject(),
                "The " + called(group) + " selects tables or columns that source " + group.stream()
                        + " does not publish: " + Words.names(group.missing()) + ".",
                "Correct the group or the publication; `penstock groups show " + group.name() + "` has the details."
                        + " A seek brings back the events that it has passed meanwhile.");
    }

    private static Finding filter(Group group) {
        return new Finding(
                AlertCode.FILTER_FAILING,
                group.subject(),
                "The filter of " + called(group) + " fails on events, which are then delivered unfiltered.",
                "Find the cause with `penstock filters test EXPRESSION`, then run `penstock groups update "
                        + group.name() + " --where EXPRESSION`.");
    }

    private static Finding waiting(Group group) {
        return new Finding(
                AlertCode.MESSAGES_WAITING,
                group.subject(),
                "The " + called(group) + " has not got past an event that is more than an hour old.",
                "Start or speed up its consumers; `penstock groups messages " + group.name() + "` shows what waits.");
    }

    private static Finding disabled(Group group) {
        Endpoint endpoint = group.endpoint().orElseThrow();
        return new Finding(
                        AlertCode.WEBHOOK_DISABLED,
                        group.subject(),
                        "Webhook " + group.name() + " is disabled, because " + Words.ending(endpoint.disabled()),
                        "Correct the endpoint until `penstock webhooks test " + group.name() + "` succeeds, then run"
                                + " `penstock webhooks resume " + group.name() + "`.")
                .since(endpoint.sinceWallMillis());
    }

    private static Finding failing(Group group) {
        Endpoint endpoint = group.endpoint().orElseThrow();
        return new Finding(
                        AlertCode.WEBHOOK_FAILING,
                        group.subject(),
                        "Messages of webhook " + group.name() + " wait, because " + Words.ending(endpoint.failure()),
                        "Find the cause with `penstock webhooks attempts " + group.name() + "` and correct it, then run"
                                + " `penstock webhooks retry-now " + group.name() + "`.")
                .since(endpoint.sinceWallMillis());
    }
}
