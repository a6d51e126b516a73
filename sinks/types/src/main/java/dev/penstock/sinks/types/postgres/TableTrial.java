package dev.penstock.sinks.types.postgres;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.replicator.postgres.rows.SourceTableReader;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.connection.SqlFailures;
import dev.penstock.sinks.types.postgres.rows.AuditRows;
import dev.penstock.sinks.types.postgres.rows.CopyChanges;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.tables.Ddl;
import dev.penstock.sinks.types.postgres.tables.Feedback;
import dev.penstock.sinks.types.postgres.tables.Tables;
import dev.penstock.sinks.types.postgres.tables.TargetTable;
import dev.penstock.sinks.types.postgres.tables.Warnings;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Prepares the tables of sample events as a batch would, and keeps nothing of it. One use, on the sink's thread. */
final class TableTrial {

    /** A table that the trial has created is gone again, and yields no row. */
    private static final String LACKS = """
            select from pg_catalog.to_regclass(?) relation, cast(? as text) privilege
            where not case when privilege = 'DELETE' then pg_catalog.has_table_privilege(relation, privilege)
              else pg_catalog.has_any_column_privilege(relation, privilege) end
            """;

    /** A trigger or a domain may supply the value. */
    private static final String REQUIRED = """
            select attname from pg_catalog.pg_attribute a join pg_catalog.pg_type t on t.oid = a.atttypid
            where attrelid = pg_catalog.to_regclass(?) and attnum > 0 and not attisdropped
              and attnotnull and not atthasdef and attidentity = '' and t.typdefaultbin is null
              and not exists (select from pg_catalog.pg_trigger where tgrelid = attrelid and not tgisinternal)
            order by attnum
            """;

    private record Ends(TableName from, TableName to) {}

    private final Session session;
    private final PostgresSettings settings;
    private final Source source;
    private final Feedback feedback;
    private final Warnings found;
    private final List<String> stricter = new ArrayList<>();
    private final List<String> withPolicies = new ArrayList<>();
    private final List<String> cascading = new ArrayList<>();
    private final List<String> uncomputed = new ArrayList<>();
    private List<String> merged = List.of();
    private boolean hasTriedAll;
    private boolean maySkipTriggers = true;

    TableTrial(Session session, PostgresSettings settings, Source source) {
        this.session = session;
        this.settings = settings;
        this.source = source;
        this.feedback = new Feedback(session, source);
        this.found = new Warnings(settings);
    }

    List<String> warnings() {
        List<String> all = new ArrayList<>(found.ofTest(maySkipTriggers));
        if (!stricter.isEmpty()) {
            all.add("the destination has constraints that the source lacks, so a row that violates one holds the sink: "
                    + Warnings.listed(stricter) + "; drop them, or give them the definitions of the source");
        }
        if (!withPolicies.isEmpty()) {
            all.add("the destination's row-level security can refuse rows or hide them from the sink: "
                    + Warnings.listed(withPolicies) + "; run ALTER ROLE "
                    + TableName.quoted(settings.server().user()) + " BYPASSRLS");
        }
        return all;
    }

    List<Hazard> hazards() {
        List<Hazard> all = new ArrayList<>();
        if (!settings.has(PostgresSettings.Option.SKIP_TRIGGERS)
                && !found.triggers().isEmpty()) {
            all.add(new Hazard(
                    Risk.DESTINATION_RULES,
                    "the destination's triggers would fire for the rows that the sink writes, so the copy can differ from its source: "
                            + found.triggers(),
                    maySkipTriggers ? "" : Warnings.grant(settings),
                    "Set skip_triggers",
                    List.of()));
        }
        if (!cascading.isEmpty()) {
            all.add(ofCascades(
                    "have an action ON UPDATE that the source lacks", Warnings.listed(cascading), "drop that action"));
        }
        if (hasTriedAll) {
            found.crossingCascades()
                    .ifPresent(keys -> all.add(ofCascades(
                            "cascade between a table of this sink and one that it does not write",
                            keys,
                            "copy both tables with one sink")));
        }
        if (!withPolicies.isEmpty()) {
            all.add(new Hazard(
                    Risk.DESTINATION_RULES,
                    "the destination's row-level security can hide rows from the sink, which then misses their deletes: "
                            + Warnings.listed(withPolicies),
                    "ALTER ROLE " + TableName.quoted(settings.server().user()) + " BYPASSRLS",
                    "",
                    List.of()));
        }
        if (!uncomputed.isEmpty()) {
            all.add(Hazard.of(
                    Risk.UNKNOWN_NAMES,
                    "Postgres does not publish the generated columns that the copy has as plain ones, so these would stay empty: "
                            + Warnings.listed(uncomputed),
                    "Make the columns generated at the destination too, or drop them there"));
        }
        if (!merged.isEmpty()) {
            all.add(Hazard.of(
                    Risk.SHARED_TARGET,
                    "tables of several schemas get one copy, where rows with the same key replace each other: "
                            + Warnings.listed(merged),
                    "Select only one table of each name, or use metadata.schema in target_table"));
        }
        return all;
    }

    private Hazard ofCascades(String fault, String keys, String cure) {
        return new Hazard(
                Risk.DESTINATION_RULES,
                "foreign keys of the destination " + fault + ", so a copy can differ from its source unnoticed: "
                        + keys,
                maySkipTriggers ? "" : Warnings.grant(settings),
                "Set skip_triggers, or " + cure,
                List.of());
    }

    /** Returns the first failure. */
    Outcome run(List<SinkEvent> samples, BooleanSupplier hasTime) {
        Map<Ends, Set<Action>> routes = routes(samples);
        merged = merged(routes.keySet());
        int tried = 0;
        try {
            for (Map.Entry<Ends, Set<Action>> route : routes.entrySet()) {
                if (!hasTime.getAsBoolean()) {
                    break;
                }
                tried++;
                if (settings.mode() == PostgresSettings.Mode.COPY) {
                    tryCopy(route.getKey(), route.getValue());
                } else {
                    tryTable(route.getKey().to, AuditRows.TABLE, Set.of("INSERT"));
                }
            }
            hasTriedAll = tried == routes.size();
            maySkipTriggers = found.ofTest(true).isEmpty() || session.maySkipTriggers();
            return Outcome.ACCEPTED;
        } catch (InvalidEventException e) {
            return Outcome.misconfigured(String.valueOf(e.getMessage()));
        } catch (NotWritten e) {
            return e.outcome();
        } catch (SQLException e) {
            return SqlFailures.of(e);
        }
    }

    /** Returns the targets of tables that differ only in their schemas. */
    private static List<String> merged(Set<Ends> routes) {
        Set<List<Object>> seen = new HashSet<>();
        return routes.stream()
                .filter(route -> !seen.add(List.of(route.from.table(), route.to)))
                .map(route -> route.to.text())
                .distinct()
                .toList();
    }

    private Map<Ends, Set<Action>> routes(List<SinkEvent> samples) {
        Map<Ends, Set<Action>> routes = new LinkedHashMap<>();
        for (SinkEvent sample : samples) {
            try {
                TableName to = settings.target(sample);
                TableName from = settings.mode() == PostgresSettings.Mode.COPY
                        ? new TableName(sample.schema(), sample.table())
                        : to;
                routes.computeIfAbsent(new Ends(from, to), first -> EnumSet.noneOf(Action.class))
                        .add(sample.action());
            } catch (InvalidEventException needsValues) {
                // Only a real event tells which table it goes to.
            }
        }
        return routes;
    }

    private void tryCopy(Ends route, Set<Action> actions) throws SQLException, NotWritten {
        Optional<Source.Table> original = source.table(route.from);
        if (original.isEmpty()) {
            return;
        }
        CopyChanges.refuseHiddenKey(route.from, original);
        Source.Table model = original.get();
        Set<String> key =
                new LinkedHashSet<>(model.primaryKey().isEmpty() ? model.identityIndex() : model.primaryKey());
        Set<String> privileges = new TreeSet<>();
        for (Action action : actions) {
            privileges.addAll(
                    action == Action.DELETE
                            ? List.of("SELECT", "DELETE")
                            : key.isEmpty() && action != Action.UPDATE
                                    ? List.of("INSERT")
                                    : List.of("SELECT", "INSERT", "UPDATE"));
        }
        TargetTable table = tryTable(route.to, model, privileges);
        boolean hasIndex = CopyChanges.usesIdentityIndex(table, names(model))
                || table.uniqueKeys().contains(Set.copyOf(model.identityIndex()));
        if (!key.isEmpty() && !hasIndex) {
            CopyChanges.requireIndex(table, key);
        }
        source.untransformed().unsentGenerated(route.from).stream()
                .filter(name ->
                        table.columns().containsKey(name) && !names(model).contains(name))
                .filter(name -> !table.column(name).generated())
                .forEach(name -> uncomputed.add(name + " of " + route.to.text()));
        compareConstraints(route, model, key);
    }

    /** A constraint on a column that the transform renames looks like another one, and is named too. */
    private void compareConstraints(Ends route, Source.Table model, Set<String> key) throws SQLException, NotWritten {
        Set<String> known = new HashSet<>(source.untransformed().constraints(route.from));
        Set<String> columns = names(model);
        session.execute("set local search_path = ''");
        for (SourceTableReader.Constraint own :
                session.query(SourceTableReader.CONSTRAINTS, SourceTableReader.Constraint::read, route.to.sql())) {
            boolean isOfOtherColumn =
                    !own.column().isEmpty() && (key.contains(own.column()) || !columns.contains(own.column()));
            if (isOfOtherColumn || known.contains(own.definition())) {
                continue;
            }
            if (!own.definition().startsWith(SourceTableReader.ON_UPDATE)) {
                stricter.add(own.name() + " of " + route.to.text());
            } else if (!settings.has(PostgresSettings.Option.SKIP_TRIGGERS)) {
                cascading.add(own.name() + " of " + route.to.text());
            }
        }
    }

    private TargetTable tryTable(TableName name, Source.Table model, Set<String> privileges)
            throws SQLException, NotWritten {
        session.begin();
        TargetTable table = new Tables(session, settings, feedback).with(name, names(model), () -> model);
        session.begin();
        found.add(table);
        if (session.hasRowSecurity(name)) {
            withPolicies.add(name.text());
        }
        feedback.refusePublished(List.of(name));
        List<String> lacking = new ArrayList<>();
        for (String privilege : privileges) {
            if (session.hasRows(LACKS, name.sql(), privilege)) {
                lacking.add(privilege);
            }
        }
        if (!lacking.isEmpty()) {
            throw NotWritten.misconfigured("the sink's role lacks privileges at the destination; grant it "
                    + String.join(", ", lacking) + " on " + name.text() + ", as with GRANT "
                    + String.join(", ", lacking) + " ON " + name.sql() + " TO "
                    + TableName.quoted(settings.server().user()));
        }
        List<String> unfilled = new ArrayList<>(session.query(REQUIRED, row -> row.getString(1), name.sql()));
        unfilled.removeAll(names(model));
        if (!unfilled.isEmpty()) {
            throw NotWritten.misconfigured("the table " + name.text() + " of the destination needs a value for "
                    + Ddl.names(unfilled) + ", which the events do not have; give it a default, or allow null");
        }
        return table;
    }

    private static Set<String> names(Source.Table model) {
        return model.columns().stream().map(Source.Column::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
