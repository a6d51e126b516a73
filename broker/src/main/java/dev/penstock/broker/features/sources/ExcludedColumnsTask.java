package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the present name and number of each excluded column to its source's definition. A renamed column then stays excluded after a dump and
 * restore, which keeps only names, and a column that was added under an excluded name stays so after a rename.
 */
public record ExcludedColumnsTask(SourceView sources) implements RepeatedProposal.Task {

    @Override
    public String what() {
        return "the names of excluded columns";
    }

    @Override
    public long periodMillis() {
        return 1_000;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        List<Command> due = new ArrayList<>();
        for (SourceState source : view.sources()) {
            SourceDefinition stored = view.definition(source.name());
            List<ExcludedColumn> further = stored.excluded().isEmpty()
                    ? List.of()
                    : further(
                            stored.excluded(),
                            sources.published(source.name()).facts().capture().excluded());
            if (!further.isEmpty() && stored.entries() + further.size() <= SourceDefinition.MAX_ENTRIES) {
                due.add(new Command.ChangeDefinition(
                        source.name(), SourceDefinition.EMPTY, SourceDefinition.ofExcluded(further)));
            }
        }
        return due;
    }

    /** The catalog may have been read before a column was included again, so an entry must still mean it. */
    private static List<ExcludedColumn> further(List<ExcludedColumn> stored, List<ExcludedColumn> present) {
        return present.stream()
                .filter(now -> !stored.contains(now))
                .filter(now -> stored.stream()
                        .anyMatch(entry -> (entry.oid() == now.oid() && entry.number() == now.number())
                                || (entry.column().equals(now.column())
                                        && (entry.oid() == now.oid()
                                                || entry.table().equals(now.table())))))
                .toList();
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}
