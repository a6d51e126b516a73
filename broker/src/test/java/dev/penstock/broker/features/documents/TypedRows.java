package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.warnings.FilterWarnings;
import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.flow.DocumentPages;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.publication.PgPublication;
import dev.penstock.replicator.setup.RelatedTables;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with two columns of each type, its rows as events, and the comparisons to try on them. */
final class TypedRows {

    /** One comparison in both languages. */
    record Test(String filter, String sql) {}

    /** The second column has the name of the first and a 2. */
    private record Type(String column, String sql, List<String> values) {
        Type(String column, String sql, String... values) {
            this(column, sql, List.of(values));
        }
    }

    private static final List<String> TEXTS = List.of(
            "paid",
            "PAID",
            "paid ",
            "Zoe",
            "p%",
            "ä",
            "Ä",
            "9",
            "10",
            "1.0",
            "1.00",
            "2020-01-01",
            "2020-01-01 00:00",
            "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11",
            "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11");
    private static final List<String> NUMBERS =
            List.of("0.1", "0.7", "1", "1.00", "2.5", "9", "10", "16777217", "1e3", "NaN", "-Infinity");
    private static final List<String> TIMES = List.of(
            "2020-07-01",
            "2020-07-01 01:00",
            "2020-07-01 02:00+02",
            "2020-06-30 22:00Z",
            "2020-07-01T00:00:00Z",
            "infinity");

    private static final List<Type> TYPES = List.of(
            new Type("text", "text LANGUAGE", TEXTS),
            new Type("varchar", "varchar(40) LANGUAGE", TEXTS),
            new Type("padded", "char(40) LANGUAGE", TEXTS),
            new Type("citext", "citext LANGUAGE", TEXTS),
            new Type("mail", "mail", TEXTS),
            new Type("nocase", "text collate nocase", TEXTS),
            new Type("mood", "mood", "OPEN", "PAID", "1.0", "1.00"),
            new Type("int", "int", "-1", "1", "9", "10", "16777217"),
            new Type("big", "bigint", "1", "10", "9007199254740992", "9007199254740993"),
            new Type("numeric", "numeric", NUMBERS),
            new Type("real", "real", NUMBERS),
            new Type("float", "float8", NUMBERS),
            new Type("bool", "bool", "true", "false", "on"),
            new Type(
                    "uuid",
                    "uuid",
                    TEXTS.get(13),
                    TEXTS.get(14),
                    "b".repeat(32),
                    "0" + TEXTS.get(13).substring(1)),
            new Type("date", "date", TIMES),
            new Type("timestamp", "timestamp", TIMES),
            new Type("timestamptz", "timestamptz", TIMES),
            new Type("time", "time", "09:00", "09:00:00", "10:00:00.5", "24:00"),
            new Type("timetz", "timetz", "09:00+00", "10:00+01", "09:00"),
            new Type("interval", "interval", "1 day", "24:00:00", "1 mon"),
            new Type("inet", "inet", "10.0.0.1", "10.0.0.1/32", "9.0.0.0/8"),
            new Type("money", "money", "9", "10.00", "$9.00"),
            new Type("bytea", "bytea", "ab", "a%"));

    static final List<String> ORDINARY = List.of(
            "record.text == 'paid' and record.varchar in ['a', '2020-01-01'] and record.text like 'p%' and record.text != record.varchar",
            "record.citext == 'Bob@x.com' and record.mail.endsWith('@X.com') and record.padded == 'DE' and 'vip' in record.citexts",
            "record.int > 5 and record.numeric >= 19.9 and record.float < 0.1 and record.real > 2.5 and record.real < '4.2' and record.big > record.numeric",
            "record.bool and record.bool2 == false and record.mood in ['OPEN', 'PAID'] and record.uuid == '"
                    + TEXTS.get(14) + "'",
            "record.address.city == 'Berlin' and record.address.floor > 1",
            "record.doc.a.b == 'x' and record.doc.n > 1 and record.doc.tags[0] like 'a%' and 'a' in record.doc.tags",
            "record.timestamptz > '2020-07-01 00:00+02' and record.timestamptz2 < record.timestamptz and record.date == '2020-07-01'",
            "record.timestamp < '2020-07-01 10:00' and record.time >= '09:30' and record.interval != null",
            "string(record.inet) == '10.0.0.1' and lower(record.nocase) == 'bob' and string(record.text) < 'm'");

    private final Published published;
    private final EventBatch events;
    private final ColumnNames names;

    /** @param hasLanguage whether the columns of text have the collation of a language, and not that of the database */
    TypedRows(TestPostgres postgres, SourceConfig source, String zone, boolean hasLanguage) throws Exception {
        postgres.execute(
                """
                create extension citext; create domain mail as citext; create type mood as enum ('OPEN', 'PAID', '1.0', '1.00');
                create type address as (city text, floor int);
                create collation nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
                create collation english (provider = icu, locale = 'en'); create publication penstock for all tables;
                alter database postgres set timezone = '%s'""".formatted(zone),
                TYPES.stream()
                        .map(type -> "\"%1$s\" %2$s, %1$s2 %2$s, %1$ss %3$s[]"
                                .formatted(type.column, type.sql, type.sql.replaceAll(" .*", "")))
                        .collect(Collectors.joining(
                                ", ", "create table t (id int primary key, doc jsonb, address address, ", ")"))
                        .replace("LANGUAGE", hasLanguage ? "collate english" : ""),
                IntStream.range(0, 230)
                        .mapToObj(TypedRows::row)
                        .collect(Collectors.joining(", ", "insert into t values ", "")),
                "grant select on t to public");
        PgSettings settings = Replicator.settings(source, 0);
        try (Connection admin = PgConnections.admin(settings)) {
            Coverage coverage = new PgPublication(settings, admin).coverage(Set.of(), List.of());
            published = new Published(
                    true, coverage.columns(), Map.of(), Map.of(), coverage.publication(), List.of(), true);
        }
        List<TableColumn> columns = published.facts().tables().get("public.t").types().entrySet().stream()
                .map(column -> new TableColumn(0, column.getKey(), column.getValue()))
                .toList();
        names = ColumnNames.asWritten(new TableVersion(1, 1, new TableName("public", "t"), columns, List.of("id")));
        events = read(source);
    }

    /** The rows have each pair of values of a type, and null. */
    private static String row(int id) {
        return TYPES.stream()
                .map(type -> {
                    int count = type.values.size();
                    String first = id >= 225 ? "null" : Queries.literal(type.values.get(id % count));
                    return "%1$s, %2$s, cast(array[%1$s] as %3$s[])"
                            .formatted(
                                    first,
                                    Queries.literal(type.values.get(id / count % count)),
                                    type.sql.replaceAll(" .*", ""));
                })
                .collect(Collectors.joining(", ", "(" + id + ", null, null, ", ")"));
    }

    private static EventBatch read(SourceConfig source) throws Exception {
        DocumentRequest request =
                DocumentRequest.ofDocuments(SettingValues.of(DocumentSettings.ALL, Map.of("root", "t")));
        EventBatch.Builder batch = new EventBatch.Builder("main", "postgres", SourcePosition.ORIGIN);
        try (RelatedTables catalog = new RelatedTables(source);
                DocumentPages pages =
                        DocumentPages.open(source, request.stored("d", TreeResolver.resolve(request, catalog::find)))) {
            for (ChangeEvent row : pages.after(List.of(), 1_000).documents()) {
                batch.add(new ChangeEvent.Builder(
                                new SourcePosition(1, new Lsn(1), batch.count()), Action.INSERT, row.subject())
                        .record(row.record())
                        .build());
            }
        }
        return batch.build();
    }

    static List<Test> tests() {
        List<Test> tests = new ArrayList<>();
        BiConsumer<String, String> add = (filter, sql) ->
                tests.add(new Test(filter.replace("@", "record."), sql.replaceAll("@(\\w+)", "\"$1\"")));
        for (Type type : TYPES) {
            String column = "@" + type.column;
            Stream<String> bare = type.values.stream().filter(value -> value.matches("-?\\d+([.e]\\d+)?|true|false"));
            for (String value : Stream.concat(type.values.stream().map(text -> "'" + text + "'"), bare)
                    .toList()) {
                Stream.of(" = %s", " != %s", " < %s", " >= %s", " in (%1$s, %1$s)", " like %s")
                        .filter(test -> !test.contains("like") || value.startsWith("'"))
                        .forEach(test -> add.accept(column + test.formatted(value), column + test.formatted(value)));
                add.accept(value + " in " + column + "s", value + " = any (" + column + "s)");
                add.accept(
                        "coalesce(%1$s, %1$s2) = %2$s".formatted(column, value),
                        "coalesce(%1$s, %1$s2) = %2$s".formatted(column, value));
                if (type.values.equals(TEXTS) && value.startsWith("'")) {
                    add.accept(column + ".contains(" + value + ")", "strpos(" + column + ", " + value + ") > 0");
                }
            }
            for (Type other : TYPES) {
                Stream.of(" = @", " < @")
                        .map(sign -> column + sign + other.column + "2")
                        .forEach(test -> add.accept(test, test));
            }
            add.accept(column + "2 in " + column + "s", column + "2 = any (" + column + "s)");
        }
        add.accept("length(@padded) = 4", "length(@padded) = 4");
        add.accept("@padded.endsWith('d')", "right(@padded, 1) = 'd'");
        return tests;
    }

    /** Returns the risk and the cause for which a reader with this condition is refused. */
    Optional<String> refusal(String where) {
        GroupConfig config = new GroupConfig.Builder()
                .tables(List.of("public.t"))
                .actions(List.of("insert"))
                .where(where)
                .build();
        return FilterWarnings.of(config, GroupFilter.compile(config), Transform.NONE, Map.of(), published).stream()
                .flatMap(warning -> warning.hazard().stream())
                .map(hazard -> hazard.risk().word() + " " + hazard.text())
                .findFirst();
    }

    /** Returns the ids of the rows that match, and the reasons for those on which the filter fails. */
    List<String> selected(String where) {
        Where compiled = Where.compile(where);
        List<String> ids = new ArrayList<>();
        for (int id = 0; id < events.header().eventCount(); id++) {
            FilterResult result =
                    compiled.evaluate(new EventAt(events.header(), events.columns(), id, events::bodies, names));
            if (result.verdict() != FilterResult.Verdict.DOES_NOT_MATCH) {
                ids.add(id + result.reason());
            }
        }
        return ids;
    }
}
