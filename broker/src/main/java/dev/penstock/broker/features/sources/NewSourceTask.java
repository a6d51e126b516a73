package dev.penstock.broker.features.sources;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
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
        if (!Feature.WHOLE_ROWS.isIn(Math.min(formedAtLevel, view.featureLevel()))) {
            return List.of();
        }
        return view.sources().stream()
                .filter(source -> !view.largeValues(source.streamId()).hasNewDefaults())
                .<Command>map(source -> new Command.MarkNewSource(source.streamId()))
                .toList();
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}
