package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Finds the traits of a table's next version. Pure. */
final class Traits {

    private Traits() {}

    static Set<TableTrait> of(Sighting seen, Optional<TableVersion> last) {
        Set<TableTrait> traits = EnumSet.noneOf(TableTrait.class);
        TableShape table = seen.catalog().table(seen.relation().oid()).orElse(null);
        boolean wasPublished =
                last.filter(was -> was.origin().terms().membership() > 0).isPresent();
        // The catalog can be ahead of a row, so the traits stay as the membership does, until a view that the stream
        // has passed.
        if (table == null || (seen.xid() != 0 && wasPublished)) {
            last.ifPresent(was -> traits.addAll(was.origin().terms().lasting().traits()));
            if (table != null && !last.orElseThrow().ancestors().equals(table.ancestors())) {
                traits.add(TableTrait.EARLY_ANCESTORS);
            }
            return traits;
        }
        traits.addAll(table.traits());
        if (last.isPresent()) {
            traits.remove(TableTrait.BEGINS_EMPTY);
        }
        if (!table.ancestors().isEmpty() && mayLackSiblings(seen, table, last)) {
            traits.remove(TableTrait.WHOLE_ROOT);
        }
        return traits;
    }

    /**
     * Only a view that the stream has passed can tell whether a truncate explains a new file, so a row leaves that open.
     *
     * @param isTruncated whether the stream has had a truncate since the last such view
     */
    static Optional<TableTrait> ofFiles(Sighting seen, TableShape table, TableOrigin last, boolean isTruncated) {
        boolean hasOtherFiles = table.files() != last.files();
        if (seen.xid() != 0) {
            boolean hasOtherMembership = last.terms().membership() > 0
                    && table.membership().terms() != last.terms().membership();

            return hasOtherFiles || hasOtherMembership ? Optional.of(TableTrait.CATALOG_AHEAD) : Optional.empty();
        }
        boolean isOpen = hasOtherFiles || last.terms().traits().contains(TableTrait.CATALOG_AHEAD);
        return isOpen && table.storesRows() && !isTruncated ? Optional.of(TableTrait.NEW_FILE) : Optional.empty();
    }

    /** A view of a partition alone tells nothing new about the others. */
    private static boolean mayLackSiblings(Sighting seen, TableShape partition, Optional<TableVersion> last) {
        return seen.catalog()
                .table(partition.ancestors().getLast().oid())
                .map(root -> root.traits().contains(TableTrait.UNSENT_PARTS))
                .orElseGet(() ->
                        last.filter(was -> !was.has(TableTrait.WHOLE_ROOT)).isPresent());
    }
}
