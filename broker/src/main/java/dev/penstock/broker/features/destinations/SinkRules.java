package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.alerts.AlertCode;
import dev.penstock.broker.base.alerts.Finding;
import dev.penstock.broker.base.alerts.StateSurvey.Group;
import dev.penstock.broker.base.alerts.StateSurvey.Sink;
import dev.penstock.broker.base.alerts.Words;

/** Words the findings about sinks. {@code GroupRules} decides which of them apply. Pure. */
public final class SinkRules {

    private SinkRules() {}

    public static Finding disabled(Group group) {
        Sink sink = group.sink().orElseThrow();
        String name = group.name();
        return new Finding(
                        AlertCode.SINK_DISABLED,
                        group.subject(),
                        "Sink " + name + " is disabled: " + Words.ending(sink.disabled()),
                        "Correct the destination, or the credentials and other settings with `penstock sinks update "
                                + name + "`, until `penstock sinks test " + name
                                + "` succeeds. Then run `penstock sinks"
                                + " resume " + name + "`.")
                .since(sink.sinceWallMillis());
    }

    public static Finding failing(Group group) {
        Sink sink = group.sink().orElseThrow();
        return new Finding(
                        AlertCode.SINK_FAILING,
                        group.subject(),
                        "Messages of sink " + group.name() + " wait: " + Words.ending(sink.failure()),
                        "Find the cause with `penstock sinks test " + group.name()
                                + "` and correct it. The sink goes on"
                                + " by itself, or at once after `penstock sinks resume " + group.name() + "`.")
                .since(sink.sinceWallMillis());
    }

    public static Finding hanging(Group group) {
        return new Finding(
                AlertCode.SINK_HANGING,
                group.subject(),
                "Sink " + group.name()
                        + " sends nothing, because a call to its destination has outlasted the timeout and"
                        + " cannot be interrupted.",
                "End the sink's connection at the destination, or restart the leader. Other consumers are not delayed.");
    }

    public static Finding gap(Group group) {
        String name = group.name();
        return new Finding(
                        AlertCode.SINK_GAP,
                        group.subject(),
                        "A gap in source " + group.stream() + " has reached sink " + name
                                + ", so its destination may lack changes.",
                        "Write the rows again with `penstock backfill start SCHEMA.TABLE --group " + name
                                + "`. A backfill does not"
                                + " remove rows that were deleted during the gap, so empty a copy first. Then end this"
                                + " alert with `penstock sinks accept-gap " + name + "`.")
                .since(group.sink().orElseThrow().gapWallMillis().orElse(0));
    }
}
