package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.identity.IdentityGuard;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks the guard about tables in a source's database, and keeps those of its definition at REPLICA IDENTITY FULL. Blocks. One thread. */
public final class FullIdentity implements AutoCloseable {

    /** All queries of the application wait behind an ALTER TABLE that waits for its lock. */
    private static final String LOCK_TIMEOUT = "50ms";

    private final PgSettings settings;
    private final Connection admin;
    private final PgTableShapes shapes;

    public FullIdentity(PgSettings settings) throws SourceFault {
        this.settings = settings;
        this.admin = PgConnections.admin(settings.forInspection());
        this.shapes = new PgTableShapes(admin, settings.publication());
    }

    /**
     * Returns what gives tables their old values, and changes nothing.
     *
     * @param tables names and patterns
     */
    public IdentityChange toFull(List<String> tables) throws SourceFault {
        try {
            WantedTables wanted = PatternFinder.wanted(admin, tables, Optional.empty());
            CatalogView view = withChildren(wanted.tables());
            TableIdentities identities = identities(view);
            Map<String, List<TableShape>> families = families(view);
            Map<String, IdentityAdvice> advice = new LinkedHashMap<>();
            List<WalEstimate> estimates = new ArrayList<>();
            for (String name : Stream.concat(wanted.tables().stream(), wanted.unmatched().stream())
                    .toList()) {
                List<TableShape> family = families.getOrDefault(name, List.of());
                IdentityAdvice step = family.isEmpty()
                        ? IdentityAdvice.ofObstacle("no such table: " + name)
                        : identities.toFull(family);
                advice.put(name, step);
                if (!step.statements().isEmpty()) {
                    estimates.add(WalEstimate.read(
                            admin,
                            name,
                            family.stream()
                                    .filter(one -> one.identity() != Relation.Identity.FULL)
                                    .map(TableShape::oid)
                                    .toList()));
                }
            }
            return new IdentityChange(advice, List.of(), estimates);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the replica identities");
        }
    }

    /**
     * Returns what gives tables the default replica identity again, and changes nothing.
     *
     * @param remaining the names and patterns that stay in the source's definition
     */
    public IdentityChange toDefault(List<String> tables, List<String> remaining) throws SourceFault {
        TableFilter others = new TableFilter(remaining);
        CaptureFilter capture = settings.capture().get();
        Predicate<TableShape> stays =
                table -> !others.isEmpty() && capture.namesOf(table).stream().anyMatch(others::wants);
        try {
            List<String> names =
                    PatternFinder.wanted(admin, tables, Optional.empty()).tables();
            CatalogView view = withChildren(names);
            TableIdentities identities = identities(view);
            Map<String, List<TableShape>> families = families(view);
            Map<String, IdentityAdvice> advice = new LinkedHashMap<>();
            List<String> kept = new ArrayList<>();
            for (String name : names) {
                List<TableShape> family = families.getOrDefault(name, List.of());
                IdentityAdvice step = IdentityAdvice.ofAll(family.stream()
                        .filter(stays.negate())
                        .flatMap(table -> identities.published(table).stream())
                        .map(IdentityGuard::toDefault)
                        .toList());
                kept.addAll(step.obstacles());
                if (tables.contains(name) && !family.isEmpty() && stays.test(family.getFirst())) {
                    advice.put(
                            name,
                            IdentityAdvice.ofObstacle(
                                    "the source would give " + name
                                            + " its old values again, because it has a pattern or a table above it; remove that one instead"));
                } else if (step.obstacles().isEmpty()) {
                    advice.put(name, step);
                }
            }
            return new IdentityChange(advice, kept, List.of());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the replica identities");
        }
    }

    /**
     * Gives one table or partition of the source's definition REPLICA IDENTITY FULL, or takes that back, as the guard says at this moment.
     *
     * @return the statement that has run; empty if none is safe, allowed and needed
     */
    public Optional<String> keep(TableName name) throws SourceFault {
        try {
            CatalogView view = shapes.named(name);
            TableShape table = view.table(name)
                    .filter(settings.capture().get()::wantsOldValues)
                    .orElse(null);
            if (table == null) {
                return Optional.empty();
            }
            TableIdentities identities = identities(view);
            Optional<String> sql = Stream.of(identities.takeBack(table), identities.toFull(List.of(table)))
                    .filter(IdentityAdvice::isRunnable)
                    .map(IdentityAdvice::sql)
                    .findFirst();
            if (sql.isPresent()) {
                Queries.script(admin, "SET lock_timeout = '" + LOCK_TIMEOUT + "'");
                Queries.script(admin, sql.get());
            }
            return sql;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "changing the replica identity of " + name.text());
        }
    }

    private CatalogView withChildren(List<String> names) throws SQLException {
        Set<Integer> named = shapes.oids(names.stream().map(TableName::parse).toList());
        return shapes.describe(TableIdentities.withChildren(admin, named), List.of());
    }

    private TableIdentities identities(CatalogView view) throws SQLException {
        return new TableIdentities(admin, settings.publication(), view.tables().values());
    }

    /** Returns by name each table with those below it, the upper ones first. The application locks them in that order too. */
    private static Map<String, List<TableShape>> families(CatalogView view) {
        Map<String, List<TableShape>> families = new HashMap<>();
        view.tables().values().stream()
                .filter(TableShape::isTable)
                .sorted(Comparator.comparingInt(
                                (TableShape table) -> table.ancestors().size())
                        .thenComparing(TableShape.BY_NAME))
                .forEach(table -> Stream.concat(
                                Stream.of(table.name()),
                                table.ancestors().stream().map(TableVersion.Ancestor::name))
                        .forEach(name -> families.computeIfAbsent(name.text(), _ -> new ArrayList<>())
                                .add(table)));
        return families;
    }

    @Override
    public void close() {
        PgConnections.abort(admin);
    }
}
