package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.broker.expressions.transforms.Migrations;
import dev.penstock.broker.features.destinations.types.CopyTraits;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Makes the states of a mirror that selects its rows by the column {@code state}. */
public final class Copies {

    static final TableState.Moment NOW = new TableState.Moment(1, 1_000);
    static final List<Long> MARKS = Collections.nCopies(Mark.values().length, 0L);

    private Copies() {}

    static Transitions transitions(
            Migrations history, boolean hasColumns, List<Long> marks, Map<Integer, Long> leftOut) {
        GroupConfig config =
                new GroupConfig.Builder().where("record.state == 'new'").build();
        GroupState sink = GroupState.created(7, "copy", 1, 1, 0, config, new StartPosition.Earliest(), 0);
        CopyPlan plan =
                new CopyPlan(sink, new CopyTraits(true, hasColumns, true, false, false), Map.of(), history.stored());
        return new Transitions(plan, marks, new Written(0, 0, 0, leftOut), Map.of(), NOW);
    }

    public static CopyStatus filling() {
        Transitions first = transitions(new Migrations().run("create t id state"), true, MARKS, Map.of());
        return new CopyStatus(first.plan(), first.first(), true, NOW, Map.of());
    }
}
