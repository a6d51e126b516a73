package dev.penstock.broker.features.destinations;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.alerts.StateSurvey.Group;
import dev.penstock.base.alerts.StateSurvey.Sink;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.kinds.GroupDelivery;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The alert rules for webhooks and other sinks. Pure. */
public final class SinkRules {

    private SinkRules() {}

    public static List<GroupRule> all() {
        return List.of(
                of(
                        GroupDelivery.WEBHOOK,
                        AlertCode.WEBHOOK_DISABLED,
                        sink -> !sink.disabled().isEmpty(),
                        SinkRules::webhookDisabled),
                of(
                        GroupDelivery.WEBHOOK,
                        AlertCode.WEBHOOK_FAILING,
                        sink -> !sink.failure().isEmpty(),
                        SinkRules::webhookFailing),
                of(
                        GroupDelivery.SINK,
                        AlertCode.SINK_DISABLED,
                        sink -> !sink.disabled().isEmpty(),
                        SinkRules::disabled),
                of(
                        GroupDelivery.SINK,
                        AlertCode.SINK_FAILING,
                        sink -> !sink.failure().isEmpty()
                                && !sink.hangs()
                                && sink.held().isEmpty(),
                        SinkRules::failing),
                ofSinks(AlertCode.SINK_HELD, sink -> sink.held().isPresent(), SinkRules::held),
                ofSinks(AlertCode.SINK_HANGING, Sink::hangs, SinkRules::hanging),
                ofSinks(AlertCode.SINK_GAP, sink -> sink.gapWallMillis().isPresent(), SinkRules::gap),
                ofSinks(AlertCode.SINK_STALE, sink -> !sink.stale().isEmpty(), SinkRules::stale));
    }

    private static GroupRule of(
            GroupDelivery delivery, AlertCode code, Predicate<Sink> applies, Function<Group, Finding> finding) {
        return ofSinks(code, sink -> sink.delivery() == delivery && applies.test(sink), finding);
    }

    private static GroupRule ofSinks(AlertCode code, Predicate<Sink> applies, Function<Group, Finding> finding) {
        return new GroupRule(code, group -> group.sink().filter(applies).isPresent(), finding);
    }

    private static Finding webhookDisabled(Group group) {
        Sink endpoint = group.sink().orElseThrow();
        return new Finding(
                        AlertCode.WEBHOOK_DISABLED,
                        group.subject(),
                        Words.ending("Webhook " + group.name() + " is disabled, because ", endpoint.disabled()),
                        "Correct the endpoint until `penstock webhooks test " + group.name() + "` succeeds, then run"
                                + " `penstock webhooks resume " + group.name() + "`.")
                .since(endpoint.sinceWallMillis());
    }

    private static Finding webhookFailing(Group group) {
        Sink endpoint = group.sink().orElseThrow();
        return new Finding(
                        AlertCode.WEBHOOK_FAILING,
                        group.subject(),
                        Words.ending("Messages of webhook " + group.name() + " wait, because ", endpoint.failure()),
                        "Find the cause with `penstock webhooks attempts " + group.name() + "` and correct it, then run"
                                + " `penstock webhooks retry-now " + group.name() + "`.")
                .since(endpoint.sinceWallMillis());
    }

    private static Finding disabled(Group group) {
        Sink sink = group.sink().orElseThrow();
        String name = group.name();
        return new Finding(
                        AlertCode.SINK_DISABLED,
                        group.subject(),
                        Words.ending("Sink " + name + " is disabled: ", sink.disabled()),
                        "Correct the destination, or the credentials and other settings with `penstock sinks update "
                                + name + "`, until `penstock sinks test " + name
                                + "` succeeds. The sink then goes on by itself, unless the reason asks for a decision, or at once after `penstock sinks resume "
                                + name + "`.")
                .since(sink.sinceWallMillis());
    }

    private static Finding failing(Group group) {
        Sink sink = group.sink().orElseThrow();
        return new Finding(
                        AlertCode.SINK_FAILING,
                        group.subject(),
                        Words.ending("Messages of sink " + group.name() + " wait: ", sink.failure()),
                        "Find the cause with `penstock sinks test " + group.name()
                                + "` and correct it. The sink goes on"
                                + " by itself, or at once after `penstock sinks resume " + group.name() + "`.")
                .since(sink.sinceWallMillis());
    }

    private static Finding held(Group group) {
        Sink sink = group.sink().orElseThrow();
        StateSurvey.HeldRow row = sink.held().orElseThrow();
        return new Finding(
                        AlertCode.SINK_HELD,
                        group.subject(),
                        Words.ending("Sink " + group.name() + " is held at " + row.event() + ": ", sink.failure())
                                .quoting(row.key().isEmpty() ? "" : " The key of the row is " + row.key() + "."),
                        "Repair the cause at the destination, unless the reason names the source, and the sink goes on by itself. To leave this event out, run `penstock sinks skip "
                                + group.name() + "`.")
                .since(sink.sinceWallMillis());
    }

    private static Finding hanging(Group group) {
        return new Finding(
                AlertCode.SINK_HANGING,
                group.subject(),
                "Sink " + group.name()
                        + " sends nothing, because a call to its destination has outlasted the timeout and"
                        + " cannot be interrupted.",
                "End the sink's connection at the destination, or restart the leader. Other consumers are not delayed.");
    }

    private static Finding gap(Group group) {
        String name = group.name();
        return new Finding(
                        AlertCode.SINK_GAP,
                        group.subject(),
                        "A gap in source " + group.stream() + " has reached sink " + name
                                + ", so its destination may lack changes.",
                        "A copy, a search index or a cache is reconciled by itself, or with `penstock sinks verify "
                                + name
                                + " --repair`, which ends this alert. For another destination, run `penstock backfill start '*.*' --source "
                                + group.stream() + " --group " + name
                                + "`, which deletes no rows, and then `penstock sinks accept-gap " + name + "`.")
                .since(group.sink().orElseThrow().gapWallMillis().orElse(0));
    }

    private static Finding stale(Group group) {
        String name = group.name();
        return new Finding(
                AlertCode.SINK_STALE,
                group.subject(),
                Words.ending(
                        "The destination of sink " + name + " may differ from its source: ",
                        group.sink().orElseThrow().stale()),
                "Remove the cause, and correct the rows of a copy with `penstock sinks verify " + name
                        + " --repair`. If the alert stays, or you want to keep the rows as they are, end it with `penstock sinks accept-gap "
                        + name + "`.");
    }
}
