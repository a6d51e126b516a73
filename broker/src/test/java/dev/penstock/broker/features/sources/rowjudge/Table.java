package dev.penstock.broker.features.sources.rowjudge;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A drawn table, as it is created. Postgres accepts the updates and deletes of each one.
 *
 * @param full those of the table and its partitions that begin with REPLICA IDENTITY FULL
 */
record Table(
        String name,
        Publication publication,
        Key key,
        boolean isPartitioned,
        boolean hasColumnList,
        Generated generated,
        List<String> full) {
    static final int FIRST_PARTITIONS = 2;
    static final int IDS_PER_PARTITION = 10;

    enum Key {
        PRIMARY,
        NONE,
        /** An identity index without a primary key. */
        INDEX,
        /** An identity index of the primary key and the tenant. */
        PRIMARY_AND_INDEX;

        boolean isPrimary() {
            return this == PRIMARY || this == PRIMARY_AND_INDEX;
        }

        boolean hasIndex() {
            return this == INDEX || this == PRIMARY_AND_INDEX;
        }
    }

    enum Generated {
        NONE,
        STORED,
        VIRTUAL
    }

    static Table draw(Dice dice, String name, Publication publication, int postgresVersion) {
        Key key = dice.oneIn(2) ? Key.PRIMARY : dice.oneOf(List.of(Key.values()));
        boolean isPartitioned = !key.hasIndex() && dice.oneIn(2);
        List<String> family = family(name, isPartitioned ? FIRST_PARTITIONS : 0);
        Generated generated = dice.oneIn(3) ? Generated.STORED : Generated.NONE;
        if (key == Key.NONE || (key == Key.PRIMARY && dice.oneIn(3))) {
            List<String> full = key == Key.PRIMARY && isPartitioned && dice.oneIn(2)
                    ? family.stream().filter(_ -> !dice.oneIn(3)).toList()
                    : family;
            Generated sent = publication.sendsGenerated() ? generated : Generated.NONE;
            return new Table(name, publication, key, isPartitioned, false, sent, full);
        }
        if (dice.oneIn(10) && postgresVersion >= Publication.GENERATED_SINCE) {
            generated = Generated.VIRTUAL;
        }
        boolean hasColumnList = dice.oneIn(5) && (!isPartitioned || publication.isViaRoot());
        return new Table(name, publication, key, isPartitioned, hasColumnList, generated, List.of());
    }

    /** Returns the names of a table and its partitions. */
    static List<String> family(String name, int partitions) {
        List<String> names = new ArrayList<>(List.of(name));
        for (int number = 0; number < partitions; number++) {
            names.add(name + "_" + number);
        }
        return names;
    }

    String qualifiedName() {
        return "public." + name;
    }

    boolean isPublishedAsRoot() {
        return isPartitioned && publication.isViaRoot();
    }

    boolean beginsFull() {
        return full.equals(family(name, isPartitioned ? FIRST_PARTITIONS : 0));
    }

    /** Returns whether Postgres would accept updates with REPLICA IDENTITY FULL. */
    boolean canBeFull() {
        return !hasColumnList && (generated == Generated.NONE || isPublished(Column.GENERATED));
    }

    List<Column> firstColumns() {
        return Arrays.stream(Column.values())
                .filter(column -> column != Column.EXTRA && (column != Column.GENERATED || generated != Generated.NONE))
                .toList();
    }

    boolean isPublished(Column column) {
        return switch (column) {
            case GENERATED -> generated == Generated.STORED && publication.sendsGenerated() && !hasColumnList;
            case SECRET, EXTRA -> !hasColumnList;
            default -> true;
        };
    }

    List<String> definition() {
        List<String> statements = new ArrayList<>();
        statements.add("create table %s (%s)%s"
                .formatted(
                        name,
                        firstColumns().stream().map(this::definition).collect(joining(", ")),
                        isPartitioned ? " partition by range (id)" : ""));
        for (int number = 0; isPartitioned && number < FIRST_PARTITIONS; number++) {
            statements.add(partition(number));
        }
        if (key.hasIndex()) {
            statements.add("create unique index %1$s_identity on %1$s (%2$s)"
                    .formatted(name, key == Key.INDEX ? "id" : "id, tenant"));
            statements.add("alter table " + name + " replica identity " + keyIdentity());
        }
        full.forEach(one -> statements.add("alter table " + one + " replica identity full"));
        return statements;
    }

    private String definition(Column column) {
        return column.firstName() + " " + column.type
                + switch (column) {
                    case ID -> key.isPrimary() ? " primary key" : " not null";
                    case TENANT -> " not null";
                    case GENERATED ->
                        " generated always as (version * 2) " + (generated == Generated.STORED ? "stored" : "virtual");
                    default -> "";
                };
    }

    String partition(int number) {
        return "create table %1$s_%2$d partition of %1$s for values from (%3$d) to (%4$d)"
                .formatted(name, number, number * IDS_PER_PARTITION, (number + 1) * IDS_PER_PARTITION);
    }

    /** Returns the replica identity that the table has if it is not FULL. */
    String keyIdentity() {
        return key.hasIndex() ? "using index " + name + "_identity" : "default";
    }

    String publishing() {
        String list = firstColumns().stream()
                .filter(this::isPublished)
                .map(Column::firstName)
                .collect(joining(", ", " (", ")"));
        return "alter publication penstock add table " + name + (hasColumnList ? list : "");
    }

    /** Leaves out the columns that all tables have. */
    @Override
    public String toString() {
        return name + ": key " + key
                + (isPartitioned
                        ? ", partitions published " + (publication.isViaRoot() ? "via the root" : "by leaf")
                        : "")
                + (full.isEmpty() ? "" : ", FULL on " + full)
                + (hasColumnList ? ", a column list" : "")
                + (generated == Generated.NONE ? "" : ", a " + generated + " column")
                + (isPublished(Column.GENERATED) ? " that is published" : "");
    }
}
