package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the real query for TOAST values on the tables whose updates need it, to find those for which it fails. One thread. */
public final class ValueTrials {

    /** Each trial takes some round trips. */
    private static final int MOST_AT_ONCE = 100;

    /** @param basis what the result depends on */
    private record Trial(List<Object> basis, Optional<String> failure) {}

    private final Connection connection;
    private final PgValueReader reader;
    private final Map<Integer, Trial> trials = new HashMap<>();

    /** @param connection is in no transaction */
    public ValueTrials(PgSettings settings, Connection connection) {
        this.connection = connection;
        this.reader = new PgValueReader(settings, connection);
    }

    /**
     * Returns by table why the query fails. It tries a table again only after its columns or the role's privileges have changed, and first those
     * on which the role lacks a privilege.
     *
     * @param view has the partitions of the tables too
     * @param triesAll false to try only those on which the role lacks a privilege
     */
    public Map<String, String> failures(CatalogView view, Collection<TableShape> tables, boolean triesAll)
            throws SQLException, SourceFault {
        List<TableShape> needing =
                tables.stream().filter(table -> needsQuery(table, view)).toList();
        Map<Integer, TableRights> rights = needing.isEmpty()
                ? Map.of()
                : TableRights.read(connection, view.tables().keySet());
        Predicate<TableShape> isReadable =
                table -> rights.getOrDefault(table.oid(), TableRights.NONE).readsAll();
        trials.keySet().retainAll(view.tables().keySet());
        Map<String, String> failures = new TreeMap<>();
        int left = MOST_AT_ONCE;
        for (TableShape table : needing.stream()
                .filter(one -> triesAll || !isReadable.test(one))
                .sorted(Comparator.comparing(isReadable::test))
                .toList()) {
            List<Object> basis = List.of(
                    table.attributes(),
                    Stream.concat(
                                    Stream.of(table.oid()),
                                    table.ancestors().stream().map(TableVersion.Ancestor::oid))
                            .map(oid -> rights.getOrDefault(oid, TableRights.NONE))
                            .toList());
            Trial trial = trials.get(table.oid());
            if (trial == null || !trial.basis.equals(basis)) {
                trial = left-- > 0
                        ? new Trial(basis, reader.trial(table.oid()))
                        : new Trial(List.of(), Optional.empty());
                trials.put(table.oid(), trial);
            }
            trial.failure.ifPresent(why -> failures.put(table.name().text(), why));
        }
        return failures;
    }

    private static boolean needsQuery(TableShape table, CatalogView view) {
        return table.publishedAttributes().stream().anyMatch(TableShape.Attribute::toastable)
                && view.leaves(table).stream().anyMatch(leaf -> leaf.identity() != Relation.Identity.FULL);
    }
}
