package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.inspection.TableListFinder;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A source stores all that its publication has, so its list of tables must not leave out any of that. Stateless. */
public final class LeftOutTables {

    private static final int SHOWN = 10;

    private LeftOutTables() {}

    /**
     * Returns why the source cannot have its list of tables; empty if it can, or has none. Blocks.
     *
     * @param among only these tables count; an empty list stands for all
     */
    public static Optional<String> refusal(SourceConfig source, List<String> among) {
        if (source.tables().isEmpty()) {
            return Optional.empty();
        }
        try {
            TableFilter counted = new TableFilter(among);
            List<TableName> left =
                    TableListFinder.leftOut(Replicator.settings(source, 0), new TableFilter(source.tables())).stream()
                            .filter(counted::wants)
                            .toList();
            return left.isEmpty() ? Optional.empty() : Optional.of(refusal(source.publication(), left));
        } catch (SourceFault fault) {
            return Optional.of(fault.failure().whole());
        }
    }

    private static String refusal(String publication, List<TableName> left) {
        return "publication '" + publication + "' also has "
                + left.stream().limit(SHOWN).map(TableName::text).collect(Collectors.joining(", "))
                + (left.size() > SHOWN ? " and " + (left.size() - SHOWN) + " more" : "")
                + ", and a source stores every table of its publication. To store these too, add them to the source's"
                + " tables. To leave them out, give a new source the name of a publication that does not exist yet, or"
                + " remove them with ALTER PUBLICATION, which affects all its readers";
    }
}
