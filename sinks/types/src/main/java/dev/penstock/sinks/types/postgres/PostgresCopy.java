package dev.penstock.sinks.types.postgres;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.Session;
import dev.penstock.sinks.types.postgres.migrations.Route;
import dev.penstock.sinks.types.postgres.migrations.Routes;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.tables.Feedback;
import dev.penstock.sinks.types.postgres.tables.Position;
import dev.penstock.sinks.types.postgres.tables.TableCatalog;
import dev.penstock.sinks.types.postgres.tables.TableDefinitions;
import dev.penstock.sinks.types.postgres.tables.Tables;
import dev.penstock.sinks.types.postgres.tables.TargetTable;
import dev.penstock.sinks.types.postgres.values.SqlType;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.OpenRanges;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the copies of a Postgres sink for a comparison. Only ids and digests come back from the destination. For one thread. */
final class PostgresCopy implements Copy {

    /** Keeps each response below the limit of {@code LimitedSocket}. */
    private static final int RESPONSE_BYTES = 512 << 10;

    private static final int SHORT_IDS = 2_000;
    private static final int LONG_IDS = 250;
    private static final Set<String> SHORT_TYPES = Set.of("smallint", "integer", "bigint", "uuid");

    /** A clone of a server has its system identifier, but not its time of start. */
    private static final String IDENTITY =
            "select pg_catalog.concat(pg_catalog.pg_postmaster_start_time(), pg_catalog.current_database())";

    /** Counts the tables to which a table refers, also through others. */
    private static final String ANCESTORS = """
            with recursive above(oid) as (
                select cast(pg_catalog.to_regclass(?) as oid)
                union select k.confrelid from pg_catalog.pg_constraint k join above on k.conrelid = above.oid and k.contype = 'f')
            select pg_catalog.count(*) from above
            where exists (select from pg_catalog.pg_constraint k where k.contype = 'f' and above.oid in (k.conrelid, k.confrelid))""";

    private static final String OVERLAPPING = """
            select nspname, relname from pg_catalog.to_regclass(?) t,
                lateral (select relid from pg_catalog.pg_partition_ancestors(t) union select relid from pg_catalog.pg_partition_tree(t)) related
            join pg_catalog.pg_class c on c.oid = relid join pg_catalog.pg_namespace n on n.oid = relnamespace""";

    private record Shape(TableName target, int version) {}

    private final PostgresSettings settings;
    private final Source source;
    private final Map<String, TableVersion> versions = new HashMap<>();
    private final Map<TableName, Optional<TargetTable>> tables = new HashMap<>();
    private final CopySession reading;
    private final CopySession writing;
    private SourceTables cluster = SourceTables.NONE;
    private boolean creates;

    PostgresCopy(PostgresSettings settings, Source source) {
        this.settings = settings;
        this.source = source;
        this.reading = new CopySession(settings);
        this.writing = new CopySession(settings);
    }

    @Override
    public String identity() {
        return reading.transaction(
                session -> session.query(IDENTITY, row -> row.getString(1)).get(0));
    }

    @Override
    public Optional<String> home(SinkEvent sample) {
        Optional<String> home =
                settings.home(sample.version().orElseThrow().name(), sample).map(TableName::exactText);
        home.ifPresent(target -> assign(target, sample));
        return home;
    }

    @Override
    public String target(SinkEvent event) {
        TableName target = settings.target(event);
        if (!PostgresSettings.isName(target.table())) {
            throw new InvalidEventException("target_table gives no legal name");
        }
        return target.exactText();
    }

    @Override
    public void assign(String target, SinkEvent sample) {
        versions.putIfAbsent(target, sample.version().orElseThrow());
    }

    @Override
    public boolean isEmpty(String target) {
        TableName name = TableName.parse(target);
        return reading.transaction(session -> !new TableDefinitions(session).exists(name)
                || !(session.hasRowSecurity(name) || session.hasRows("select from " + name.sql() + " limit 1")));
    }

    @Override
    public String signature(String target) {
        return reading.transaction(session -> new Position(session, settings, 0).signature(target));
    }

    @Override
    public void sign(String target, String signature) {
        boolean unused = reading.transaction(session -> {
            new Feedback(session, source).refuseCopyOntoItself(settings);
            new Position(session, settings, 0).sign(target, signature);
            return true;
        });
    }

    private String remember(TableName name, TableVersion version) {
        String target = name.exactText();
        if (!idColumns(versions.computeIfAbsent(target, first -> version)).equals(idColumns(version))) {
            throw new Failed(Outcome.misconfigured(
                    "tables with different keys are copied to " + target + ", so its rows cannot be told apart"));
        }
        return target;
    }

    @Override
    public Set<String> idColumns(String target) {
        return idColumns(version(target));
    }

    private static Set<String> idColumns(TableVersion version) {
        return Set.copyOf(
                version.key().isEmpty()
                        ? version.columns().stream().map(TableColumn::name).toList()
                        : version.key());
    }

    private TableVersion version(String target) {
        return Objects.requireNonNull(versions.get(target));
    }

    @Override
    public boolean isKeyless(String target) {
        return version(target).key().isEmpty();
    }

    @Override
    public int depth(String target) {
        return reading.transaction(session -> session.query(
                        ANCESTORS, row -> row.getInt(1), TableName.parse(target).sql())
                .get(0));
    }

    @Override
    public boolean prepare(SinkBatch of, List<SinkEvent> samples) {
        creates = settings.has(PostgresSettings.Option.CREATE_TABLES);
        cluster = of.tables();
        boolean isIntact = true;
        for (SinkEvent sample : creates ? samples : List.<SinkEvent>of()) {
            isIntact &= writing.transaction(session -> {
                Feedback feedback = new Feedback(session, source);
                feedback.refuseCopyOntoItself(settings);
                new CopyRepair(session, settings, feedback).excludeSink();
                Routes routes = new Routes(session, settings, source, new Tables(session, settings, feedback));
                routes.prepare();
                PendingRequests requests = new PendingRequests(of.tables());
                Route unused = routes.of(sample, of.with(requests));
                requests.send();
                return requests.isEmpty();
            });
        }
        return isIntact;
    }

    @Override
    public boolean exists(String target) {
        return reading.transaction(session -> new TableDefinitions(session).exists(TableName.parse(target)));
    }

    @Override
    public boolean hidesRows(String target) {
        return reading.transaction(session -> session.hasRowSecurity(TableName.parse(target)));
    }

    @Override
    public Set<String> overlapping(String target) {
        Set<String> all = new HashSet<>(Set.of(target));
        all.addAll(reading.transaction(session -> session.query(
                OVERLAPPING,
                row -> new TableName(row.getString(1), row.getString(2)).exactText(),
                TableName.parse(target).sql())));
        return all;
    }

    @Override
    public Optional<Load> load(SinkEvent sample) {
        return reading.transaction(session ->
                        find(settings.target(sample), sample.version().orElseThrow(), session))
                .filter(TableLoad::takesTexts)
                .map(table -> new TableLoad(writing, settings, source, table));
    }

    @Override
    public List<Row> rows(List<SinkEvent> events) {
        Row[] rows = new Row[events.size()];
        for (List<Integer> page : pages(IntStream.range(0, rows.length).boxed().toList(), events::get)) {
            List<Row> found = reading.withAssumptions(
                    session -> rows(page.stream().map(events::get).toList(), session));
            for (int i = 0; i < page.size(); i++) {
                rows[page.get(i)] = found.get(i);
            }
        }
        return List.of(rows);
    }

    private List<Row> rows(List<SinkEvent> page, Session session) throws SQLException, NotWritten {
        TableVersion version = page.get(0).version().orElseThrow();
        TableName name = settings.target(page.get(0));
        String target = remember(name, version);
        if (creates && !tables.containsKey(name)) {
            create(name, version, session);
        }
        ComparedTable table = find(name, version, session).orElse(null);
        if (table == null) {
            return page.stream()
                    .map(event -> new Row(event, new Place(target, idWithoutTable(event)), Map.of()))
                    .toList();
        }
        if (table.key().isEmpty() && !table.lacking().isEmpty()) {
            throw new InvalidEventException(
                    "the table " + target + " of the destination lacks the columns " + table.lacking());
        }
        return session.query(
                "select v.n, " + table.expectedId() + ", " + table.expectedDigests() + " from "
                        + table.values(table.columns()) + " order by v.n",
                row -> {
                    Map<String, Long> digests = table.digests(row.getString(3));
                    table.lacking().forEach(column -> digests.put(column, 0L));
                    return new Row(page.get(row.getInt(1) - 1), new Place(target, row.getString(2)), digests);
                },
                table.parameters(table.columns(), page).toArray());
    }

    private static String idWithoutTable(SinkEvent event) {
        return Digests.md5Hex(
                event.key().length > 0
                        ? event.key()
                        : new EventParts(event).get("record").copy());
    }

    private void create(TableName name, TableVersion version, Session session) throws SQLException, NotWritten {
        Set<String> columns = version.columns().stream().map(TableColumn::name).collect(Collectors.toSet());
        // The sink adopts only a table that is younger than those of its position.
        new Position(session, settings, 0).prepare();
        Tables all = new Tables(session, settings, new Feedback(session, source));
        all.reportIfMissing(name, cluster);
        all.with(name, columns, () -> Source.Table.of(version));
        session.commit();
        session.begin();
    }

    @Override
    public Map<Place, Map<String, Long>> stored(List<Row> rows) {
        Map<Place, Map<String, Long>> stored = new HashMap<>();
        Set<Place> asked = new HashSet<>();
        List<Row> distinct = rows.stream().filter(row -> asked.add(row.place())).toList();
        for (List<Row> page : pages(distinct, Row::event)) {
            // Two stored rows with one key equal no row of the source.
            reading.withAssumptions(session -> stored(page, session))
                    .forEach(found -> stored.merge(found.getKey(), found.getValue(), (one, other) -> Map.of()));
        }
        return stored;
    }

    private List<Map.Entry<Place, Map<String, Long>>> stored(List<Row> page, Session session)
            throws SQLException, NotWritten {
        SinkEvent first = page.get(0).event();
        ComparedTable table = find(settings.target(first), first.version().orElseThrow(), session)
                .orElse(null);
        return table == null
                ? List.of()
                : session.query(
                        "select v.n, " + table.storedDigests() + " from " + table.values(table.key()) + " join "
                                + table.table().onlySql() + " t on " + table.hasKey(),
                        row -> Map.entry(page.get(row.getInt(1) - 1).place(), table.digests(row.getString(2))),
                        table.parameters(
                                        table.key(),
                                        page.stream().map(Row::event).toList())
                                .toArray());
    }

    /** Divides items into lists that have one target and one version, and whose digests fit into a response. */
    private <T> List<List<T>> pages(List<T> items, Function<T, SinkEvent> eventOf) {
        Map<Shape, List<T>> open = new LinkedHashMap<>();
        List<List<T>> pages = new ArrayList<>();
        long bytes = 0;
        for (T item : items) {
            SinkEvent event = eventOf.apply(item);
            TableVersion version = event.version().orElseThrow();
            open.computeIfAbsent(new Shape(settings.target(event), version.number()), first -> new ArrayList<>())
                    .add(item);
            bytes += 40 + 16L * version.columns().size() + (event.key().length == 0 ? 300 : event.key().length);
            if (bytes > RESPONSE_BYTES) {
                pages.addAll(open.values());
                open.clear();
                bytes = 0;
            }
        }
        pages.addAll(open.values());
        return pages;
    }

    @Override
    public void list(String target, Optional<OpenRanges> within, Consumer<String> ids) {
        boolean unused = reading.transaction(session -> fetchIds(declareIds(target, within, session), ids, session));
    }

    @Override
    public long listAtPosition(String target, Optional<OpenRanges> within, SinkBatch of, Consumer<String> ids) {
        return reading.transaction(session -> {
            session.flush();
            Map.Entry<Integer, Long> pageAndPosition = writing.transaction(locking -> {
                new CopyRepair(locking, settings, new Feedback(locking, source)).excludeSink();
                return Map.entry(
                        declareIds(target, within, session),
                        new Position(locking, settings, 0).bookmarks(of).next());
            });
            boolean unused = fetchIds(pageAndPosition.getKey(), ids, session);
            return pageAndPosition.getValue();
        });
    }

    /** Opens a cursor, and returns how many ids fit into a response. That is 0 for a missing table. */
    private int declareIds(String target, Optional<OpenRanges> within, Session session)
            throws SQLException, NotWritten {
        ComparedTable table =
                find(TableName.parse(target), version(target), session).orElse(null);
        if (table == null) {
            return 0;
        }
        if (within.map(OpenRanges::column)
                .filter(column -> table.columns().stream()
                        .noneMatch(own -> own.name().equals(column.name())
                                && own.storedType()
                                        .equals(SqlType.of(column.type().sql()))))
                .isPresent()) {
            throw new OpenRanges.Undecided();
        }
        session.execute("declare ids no scroll cursor for select " + table.storedId() + " from "
                + table.table().onlySql() + " t where "
                + within.map(OpenRanges::sql).orElse("true"));
        return table.key().size() <= 4
                        && table.key().stream().allMatch(column -> SHORT_TYPES.contains(column.baseType()))
                ? SHORT_IDS
                : LONG_IDS;
    }

    private static boolean fetchIds(int pageSize, Consumer<String> ids, Session session) throws SQLException {
        for (boolean hasMore = pageSize > 0; hasMore; ) {
            List<String> page = session.query("fetch " + pageSize + " from ids", row -> row.getString(1));
            page.forEach(ids);
            hasMore = page.size() == pageSize;
        }
        return true;
    }

    /** Ids and digests depend on the types of the columns, so a table must stay as it was first seen. */
    private Optional<ComparedTable> find(TableName name, TableVersion version, Session session)
            throws SQLException, NotWritten {
        TableCatalog catalog = new TableCatalog(session);
        Optional<TargetTable> known = tables.get(name);
        if (known == null) {
            known = catalog.find(name);
            tables.put(name, known);
        } else if (known.isPresent()
                ? !catalog.areCurrent(List.of(known.get()))
                : catalog.find(name).isPresent()) {
            throw new Failed(Outcome.unavailable(
                    "the table " + name.text() + " of the destination was created or altered meanwhile"));
        }
        return known.map(table -> ComparedTable.of(table, version));
    }

    @Override
    public void repair(Supplier<Repair> wanted) {

        boolean unused = writing.transaction(session -> {
            CopyRepair statement = new CopyRepair(session, settings, new Feedback(session, source));
            statement.excludeSink();
            Repair repair = wanted.get();
            for (var deletes : repair.deletes().stream()
                    .collect(Collectors.groupingBy(Place::target))
                    .entrySet()) {
                String target = deletes.getKey();
                statement.delete(
                        require(target, version(target), session),
                        deletes.getValue().stream().map(Place::id).toList());
            }
            for (List<Row> page : pages(repair.writes(), Row::event)) {
                Row first = page.get(0);
                statement.write(
                        require(first.place().target(), first.event().version().orElseThrow(), session),
                        page.stream().map(Row::event).toList());
            }
            statement.run();
            return true;
        });
    }

    private ComparedTable require(String target, TableVersion version, Session session)
            throws SQLException, NotWritten {
        ComparedTable table = find(TableName.parse(target), version, session)
                .orElseThrow(() -> NotWritten.misconfigured(
                        "the destination has no table " + target + "; create it, or set create_tables"));
        if (!table.lacking().isEmpty()) {
            throw NotWritten.misconfigured("the table " + target + " of the destination lacks the columns "
                    + table.lacking() + "; add them, or set create_tables");
        }
        return table;
    }

    @Override
    public void close() {
        source.disconnect();
        reading.close();
        writing.close();
    }
}
