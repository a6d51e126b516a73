package dev.penstock.replicator.doctor;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the publication exists and has the requested tables. Pure. */
final class PublicationCheck {

    private static final String MISSING = "publication_missing";

    private static final String CORRECT_NAMES =
            "correct the names (schema.table, in the case in which they were created), or create the tables";

    private PublicationCheck() {}

    static List<Finding> evaluate(Target target, DatabaseState database) {
        Optional<Publication> publication = database.publication();
        List<Finding> findings = new ArrayList<>(ofRequested(target, database));
        if (publication.isEmpty()) {
            findings.add(missing(target, database));
            return findings;
        }
        operations(target, database, publication.get()).ifPresent(findings::add);
        if (findings.isEmpty()) {
            findings.add(Finding.ok(Check.PUBLICATION, described(target, database, publication.get())));
        }
        return findings;
    }

    /** Finds the requested tables that do not exist, and those that an existing publication lacks. */
    static List<Finding> ofRequested(Target target, DatabaseState database) {
        Optional<Publication> publication = database.publication();
        List<String> unknown = unknown(database);
        List<Finding> findings = new ArrayList<>();
        if (!unknown.isEmpty()) {
            findings.add(Finding.obstacle(
                    publication.isEmpty() ? "table_missing" : "",
                    Check.PUBLICATION,
                    "no such table: " + ListText.some(unknown),
                    "what does not exist cannot be published",
                    Fix.byHand(CORRECT_NAMES)));
        }
        publication.flatMap(found -> lacking(target, database, found)).ifPresent(findings::add);
        return findings;
    }

    private static List<String> unknown(DatabaseState database) {
        Set<String> known = new HashSet<>();
        database.tables().forEach(table -> known.add(table.name()));
        return Stream.concat(
                        database.wanted().tables().stream().filter(table -> !known.contains(table)),
                        database.wanted().unmatched().stream())
                .toList();
    }

    private static Stream<Table> wanted(DatabaseState database) {
        Set<String> wanted = Set.copyOf(database.wanted().tables());
        return database.tables().stream().filter(table -> wanted.contains(table.name()));
    }

    private static Finding missing(Target target, DatabaseState database) {
        String found = "publication '" + target.publication() + "' does not exist";
        String why = "the publication selects the tables whose changes are sent";
        List<Table> broken = database.tables().stream()
                .filter(table -> !table.mayBePublished())
                .toList();
        List<String> notOwned = wanted(database)
                .filter(table -> !table.owned() && database.wanted().names(table.name()))
                .map(Table::name)
                .toList();
        boolean may = database.role().createOnDatabase() && notOwned.isEmpty();
        // Slot names are unique in the whole server: a slot of another database has a check of its own.
        if (database.slot()
                .filter(slot -> slot.database().equals(database.server().database()))
                .isPresent()) {
            // Another node may have created both in between.
            boolean canBe = may && broken.isEmpty() && !target.tables().isEmpty();
            return Finding.obstacle(
                    canBe ? "" : MISSING,
                    Check.PUBLICATION,
                    found + ", but slot '" + target.slot() + "' does",
                    "Postgres cannot send the changes that a slot holds from before its publication existed",
                    Fix.byHand(
                            "if the slot is meant for a publication with another name, give that name (--publication, or"
                                    + " source.publication). Otherwise create the publication. If a source has stopped, then run"
                                    + " penstock sources resync, which replaces the slot where it has to be"));
        }
        if (target.tables().isEmpty()) {
            return Finding.obstacle(
                    MISSING,
                    Check.PUBLICATION,
                    found,
                    why,
                    Fix.byHand(
                            "name tables with --table or in source.tables, and the doctor prints the statement for their owner"));
        }
        if (!unknown(database).isEmpty()) {
            return Finding.fail(Check.PUBLICATION, found, why, Fix.byHand("correct the list of tables first"));
        }
        String create =
                database.wanted().create(target.publication(), database.server().majorVersion());
        if (!broken.isEmpty()) {
            return Finding.obstacle(MISSING, Check.PUBLICATION, found, why, Fix.byHand(breaks(broken)));
        }
        return new Finding(
                Check.PUBLICATION,
                may ? Finding.Status.WARN : Finding.Status.FAIL,
                found
                        + (may
                                ? "; Penstock creates it at its first start"
                                : "; role '" + target.user() + "' "
                                        + (notOwned.isEmpty()
                                                ? "lacks CREATE on database '"
                                                        + database.server().database() + "'"
                                                : "does not own " + ListText.some(notOwned))),
                why,
                new Fix(may ? "" : "as the owner of the tables, with CREATE on the database", List.of(create), true),
                may ? "" : MISSING);
    }

    private static String breaks(List<Table> broken) {
        return "first fix the findings about tables: once they are published, Postgres refuses the application's own UPDATEs"
                + " and DELETEs of "
                + ListText.some(broken.stream().map(Table::name).toList());
    }

    private static Optional<Finding> lacking(Target target, DatabaseState database, Publication publication) {
        List<String> lacking = wanted(database)
                .filter(table -> !table.published() && !(table.kind() == 'p' && publication.lists(table.name())))
                .map(Table::name)
                .toList();
        List<String> schemas = database.wanted().schemas();
        if (lacking.isEmpty() && schemas.isEmpty()) {
            return Optional.empty();
        }
        List<Table> broken = TableChecks.broken(database).stream()
                .filter(table -> !table.published())
                .toList();
        // On an old minor release the statement itself loses changes.
        boolean isFixed = ServerVersion.isSafe(database.server().version());
        String when = isFixed
                ? ""
                : ", and on this release in one transaction after LOCK TABLE … IN SHARE MODE of the tables";
        String missing =
                lacking.isEmpty() ? "later tables of schema " + ListText.some(schemas) : ListText.some(lacking);
        String by = schemas.isEmpty()
                ? "as the owner of the tables and of the publication"
                : "as an owner of the publication who may publish schemas, such as a superuser";
        return Optional.of(new Finding(
                Check.PUBLICATION,
                lacking.isEmpty() ? Finding.Status.WARN : Finding.Status.FAIL,
                "publication '" + target.publication() + "' lacks " + missing,
                "changes of a table are sent from the moment on in which it is published",
                new Fix(
                        broken.isEmpty() ? by + when : breaks(broken),
                        broken.isEmpty() ? List.of(database.wanted().add(target.publication(), lacking)) : List.of(),
                        broken.isEmpty() && isFixed)));
    }

    private static Optional<Finding> operations(Target target, DatabaseState database, Publication publication) {
        List<String> left = publication.leftOut();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Finding.warn(
                Check.PUBLICATION,
                "publication '" + target.publication() + "' leaves out " + String.join(", ", left),
                "consumers never receive these",
                database.tables().stream()
                        .filter(Table::published)
                        .flatMap(table -> table.rejection().stream())
                        .findFirst()
                        .map(rejection -> Fix.byHand("with all actions, " + rejection.obstacle()))
                        .orElseGet(() ->
                                Fix.byHand("if they are to be events", SqlText.publishAll(target.publication())))));
    }

    private static String described(Target target, DatabaseState database, Publication publication) {
        long tables = database.tables().stream().filter(Table::published).count();
        return "publication '" + target.publication() + "' with " + ListText.count((int) tables, "table")
                + (publication.allTables() ? ", for all tables" : "")
                + (publication.viaRoot() ? ", partitions under the name of their root" : "");
    }
}
