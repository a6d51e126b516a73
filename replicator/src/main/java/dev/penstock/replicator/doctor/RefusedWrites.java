package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.PublicationFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether Postgres refuses the application's writes to a table because it is published. Pure. */
public final class RefusedWrites {
    /** From this version on a replica identity must not have generated columns that are not published. */
    private static final int CHECKS_GENERATED = 18;

    private final PublicationFacts publication;
    private final int majorVersion;

    /**
     * A table that stores rows: a published one, or a partition of it. Postgres checks each by its own replica identity.
     *
     * @param full true for REPLICA IDENTITY FULL
     * @param identity columns of any other replica identity; empty if it has none that is usable
     */
    public record Leaf(String name, boolean full, List<String> identity, boolean hasPrimaryKey) {
        public Leaf {
            identity = List.copyOf(identity);
        }
    }

    /**
     * What the publication says of a table.
     *
     * @param filtered columns of the row filter
     */
    public record Entry(String name, PublicationFacts.Table facts, List<String> columns, List<String> filtered) {
        public Entry {
            columns = List.copyOf(columns);
            filtered = List.copyOf(filtered);
        }
    }

    public RefusedWrites(PublicationFacts publication, int majorVersion) {
        this.publication = publication;
        this.majorVersion = majorVersion;
    }

    /** A sentence with the cause and the statement that removes it; empty if Postgres refuses nothing. */
    public Optional<String> of(Entry entry, Leaf leaf) {
        List<String> refused = new ArrayList<>();
        if (!publication.leftOut().contains("update")) {
            refused.add("UPDATEs");
        }
        if (!publication.leftOut().contains("delete")) {
            refused.add("DELETEs");
        }
        return (leaf.full() ? withFullIdentity(entry, leaf) : withKey(entry, leaf))
                .filter(cause -> !refused.isEmpty())
                .map(cause -> "Postgres refuses the application's " + String.join(" and ", refused) + " of "
                        + leaf.name() + ", because it is in publication '" + publication.name() + "' " + cause);
    }

    private Optional<String> withFullIdentity(Entry entry, Leaf leaf) {
        String byKey =
                (leaf.hasPrimaryKey() ? "Run: " : "Give it a primary key, and run: ") + identity(leaf, "DEFAULT");
        if (entry.facts().hasColumnList()) {
            return Optional.of("with a column list, which REPLICA IDENTITY FULL does not allow. "
                    + (leaf.hasPrimaryKey()
                            ? byKey
                            : "To publish all its columns, run: "
                                    + publication.setColumnList(entry.name(), List.of())));
        }
        List<String> generated = entry.facts().generated();
        return majorVersion < CHECKS_GENERATED || generated.isEmpty()
                ? Optional.empty()
                : Optional.of(withoutGenerated(generated) + byKey);
    }

    private Optional<String> withKey(Entry entry, Leaf leaf) {
        if (leaf.identity().isEmpty()) {
            return Optional.of("and has no replica identity. " + giveIdentity(entry, leaf));
        }
        List<String> unsent = without(leaf.identity(), entry.columns());
        if (!unsent.isEmpty() && entry.facts().hasColumnList()) {
            List<String> columns = new ArrayList<>(entry.columns());
            columns.addAll(unsent);
            return Optional.of("with a column list that leaves out " + ListText.some(unsent)
                    + " of its replica identity. Run: " + publication.setColumnList(entry.name(), columns));
        }
        if (!unsent.isEmpty() && majorVersion >= CHECKS_GENERATED) {
            return Optional.of(withoutGenerated(unsent) + "Run: " + publication.alter()
                    + " SET (publish_generated_columns = stored)");
        }
        List<String> outside = without(entry.filtered(), leaf.identity());
        return outside.isEmpty()
                ? Optional.empty()
                : Optional.of("with a row filter on " + ListText.some(outside) + ", which its replica identity lacks."
                        + " Filter in the groups instead, or " + makeFull(entry, leaf));
    }

    private String giveIdentity(Entry entry, Leaf leaf) {
        return leaf.hasPrimaryKey()
                ? "Run: " + identity(leaf, "DEFAULT")
                : "Give it a primary key that is not deferrable, or " + makeFull(entry, leaf);
    }

    /** Postgres would go on refusing the writes if the table kept a column list or unpublished generated columns. */
    private String makeFull(Entry entry, Leaf leaf) {
        String full = identity(leaf, "FULL");
        if (majorVersion >= CHECKS_GENERATED && !entry.facts().generated().isEmpty()) {
            full = publication.alter() + " SET (publish_generated_columns = stored); " + full;
        }
        return entry.facts().hasColumnList()
                ? "publish all its columns: " + publication.setColumnList(entry.name(), List.of()) + "; " + full
                : "run: " + full;
    }

    private static String withoutGenerated(List<String> columns) {
        return "without the generated columns of its replica identity (" + ListText.some(columns) + "). ";
    }

    private static String identity(Leaf leaf, String kind) {
        return "ALTER TABLE " + SqlText.table(leaf.name()) + " REPLICA IDENTITY " + kind;
    }

    private static List<String> without(List<String> columns, List<String> others) {
        return columns.stream().filter(column -> !others.contains(column)).toList();
    }
}
