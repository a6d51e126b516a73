package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.expressions.transforms.Migrations;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the states of a mirror that selects its rows by the column {@code state}. */
public final class Copies {

    static final TableState.Moment NOW = new TableState.Moment(1, 1_000);
    static final List<Long> MARKS = Collections.nCopies(Mark.values().length, 0L);

    private Copies() {}

    static Causes causes(Migrations history, boolean hasColumns, List<Long> marks, Map<Integer, Long> leftOut) {
        GroupConfig config =
                new GroupConfig.Builder().where("record.state == 'new'").build();
        GroupState sink = GroupState.created(7, "copy", 1, 1, 0, config, new StartPosition.Earliest(), 0);
        CopyPlan plan =
                new CopyPlan(sink, new CopyTraits(true, hasColumns, true, false, false), Map.of(), history.stored());
        return new Causes(plan, marks, 1, new Written(0, 0, 0, leftOut), Map.of(), NOW);
    }

    /** Returns the state of a copy of all rows after its stored record, or that of a new one. */
    public static CopyStatus status(
            Migrations history, boolean isMirror, long settings, Optional<CopyRecord> stored, TableState.Moment now) {
        GroupState sink = GroupState.created(
                7, "copy", 1, 1, 0, new GroupConfig.Builder().build(), new StartPosition.Earliest(), 0);
        CopyPlan plan =
                new CopyPlan(sink, new CopyTraits(isMirror, false, true, false, false), Map.of(), history.stored());
        List<Long> marks = Stream.of(Mark.values())
                .map(mark -> mark == Mark.TARGET ? settings : 0)
                .toList();
        Causes causes = new Causes(plan, marks, settings, new Written(0, 0, 0, Map.of()), Map.of(), now);
        return new CopyStatus(plan, causes.advance(stored.orElseGet(causes::first)), true, now, Map.of());
    }

    public static CopyStatus filling() {
        Causes first = causes(new Migrations().run("create t id state"), true, MARKS, Map.of());
        return new CopyStatus(first.plan(), first.first(), true, NOW, Map.of());
    }
}
