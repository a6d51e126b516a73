package dev.penstock.broker.features.sources;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks the source that a new cluster has opened before it raised its feature level. Its founders know that the source is new, but a node that
 * joins later and a restored cluster learn it only from the mark.
 */
public record NewSourceTask(int formedAtLevel) implements RepeatedProposal.Task {

    @Override
    public String what() {
        return "the defaults of a new source";
    }

    @Override
    public long periodMillis() {
        return 1_000;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        int level = Math.min(formedAtLevel, view.featureLevel());
        List<Command> due = new ArrayList<>();
        for (SourceState source : view.sources()) {
            if (Feature.WHOLE_ROWS.isIn(level)
                    && !view.largeValues(source.streamId()).hasNewDefaults()) {
                due.add(new Command.MarkNewSource(source.streamId()));
            }
            if (Feature.SOURCE_DEFINITIONS.isIn(level)
                    && view.definition(source.name()).takesUnnamedTables()) {
                due.add(new Command.ChangeDefinition(
                        source.name(), SourceDefinition.OF_OLD_SOURCE, SourceDefinition.EMPTY));
            }
        }
        return due;
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}
