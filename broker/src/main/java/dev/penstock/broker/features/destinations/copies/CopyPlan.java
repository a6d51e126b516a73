package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.EventShape;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.CopyTraits;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which tables a sink's copy should have, and under which names. Immutable. */
public final class CopyPlan {
    /** The only expression among the settings of a copy that does not name the target. */
    private static final String ID_SETTING = "id";

    private final GroupState sink;
    private final CopyTraits traits;
    private final Map<String, ValueExpression> expressions;
    private final StreamTables versions;
    private final GroupFilter filter;
    private final GroupFilter today;

    public CopyPlan(
            GroupState sink, CopyTraits traits, Map<String, ValueExpression> expressions, StreamTables versions) {
        this.sink = sink;
        this.traits = traits;
        this.expressions = expressions;
        this.versions = versions;
        this.filter = GroupFilter.of(sink);
        this.today = filter.today(
                StreamNames.of(versions),
                versions.latest().stream()
                        .filter(TableVersion::isPublished)
                        .map(TableVersion::name)
                        .collect(Collectors.toSet())::contains);
    }

    public GroupState sink() {
        return sink;
    }

    public CopyTraits traits() {
        return traits;
    }

    public StreamTables versions() {
        return versions;
    }

    public GroupFilter today() {
        return today;
    }

    /** Returns the tables whose rows the copy should have. */
    public List<TableVersion> tables() {
        return versions.latest().stream()
                .filter(table -> table.isPublished() && selects(table))
                .toList();
    }

    boolean selects(TableVersion table) {
        return today.tables().wants(table.name(), table.isDerived()) && mayMatch(table.name());
    }

    /** Returns false if the filter's expression excludes the table by its name. */
    public boolean mayMatch(TableName table) {
        return filter.where()
                .map(where -> Stream.of(Action.INSERT, Action.UPDATE, Action.READ)
                        .anyMatch(action -> where.mayBeTrue(EventShape.of(Optional.of(table), action))))
                .orElse(true);
    }

    /** Returns whether the filter cannot tell the two names of a table apart. */
    boolean selectsAlike(TableVersion before, TableVersion after) {
        TableFilter tables = filter.tables();
        return !sink.config().filter().where().contains("metadata")
                && ((tables.wants(before.name()) && tables.wants(after.name()))
                        || (filter.followsTables() && tables.patterns().isEmpty()));
    }

    public boolean takes(TableVersion table, Action action) {
        return today.mayMatch(EventShape.of(Optional.of(table.name()), action));
    }

    /** Returns the name under which the sink writes a table. A partition has that of its table, unless the filter asks for it alone. */
    public TableName nameOf(TableVersion table) {
        if (table.origin().terms().wholes() == 0 || !sink.followsTables()) {
            return table.name();
        }
        List<TableName> wholes = table.wholes();
        return wholes.stream()
                .filter(filter.tables()::wants)
                .reduce((lower, higher) -> higher)
                .orElseGet(() -> filter.tables().wants(table.name()) ? table.name() : wholes.get(wholes.size() - 1));
    }

    /** Returns the oid of the partitioned table under whose name a partition is written. */
    public Optional<Integer> wholeOf(TableVersion table) {
        return table.ancestors().stream()
                .filter(above -> above.name().equals(nameOf(table)))
                .map(TableVersion.Ancestor::oid)
                .findFirst();
    }

    public boolean isPart(TableVersion table) {
        return !nameOf(table).equals(table.name());
    }

    /** Returns the selected partitioned tables whose partitions cannot share a copy, because only these have keys. */
    public List<TableName> divided() {
        Set<Integer> withOwnRows = versions.latest().stream()
                .filter(TableVersion::isPublished)
                .map(table -> table.origin().oid())
                .collect(Collectors.toSet());
        return tables().stream()
                .filter(table -> sink.followsTables() && table.wholes().isEmpty())
                .flatMap(table -> table.ancestors().stream())
                .filter(above ->
                        !withOwnRows.contains(above.oid()) && filter.tables().wants(above.name()))
                .map(TableVersion.Ancestor::name)
                .distinct()
                .toList();
    }

    /** Returns an event as the sink writes it. Only expressions read the name from its JSON. */
    public SinkEvent named(SinkEvent event) {
        TableVersion table = event.version().orElse(null);
        if (table == null || !isPart(table)) {
            return event;
        }
        TableName name = nameOf(table);
        byte[] json = event.json();
        if (!expressions.isEmpty()) {
            JsonDocument whole = JsonDocument.of(json);
            json = whole.with(
                            "metadata",
                            whole.member("metadata")
                                    .with("schema", JsonDocument.string(name.schema()))
                                    .with("table", JsonDocument.string(name.table())))
                    .bytes();
        }
        return new SinkEvent(
                event.offset(),
                event.id(),
                event.action(),
                name.schema(),
                name.table(),
                event.commitMicros(),
                event.key(),
                json,
                event.body(),
                Optional.of(table.named(name)));
    }

    /** Returns the expression that names the targets, by which several tables can share one. */
    public Optional<ValueExpression> target() {
        return expressions.entrySet().stream()
                .filter(setting -> !setting.getKey().equals(ID_SETTING))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns whether the rows of a table can have different targets. */
    public boolean spreads(TableVersion table) {
        return target().filter(target -> !target.members(EventShape.of(Optional.of(nameOf(table)), Action.INSERT))
                        .isEmpty())
                .isPresent();
    }

    /** Returns the id of each column that the filter and the settings read, or nothing where the table has no such column. */
    List<Optional<Long>> decidingColumns(TableVersion table) {
        return decidingNames().map(name -> column(table, name)).toList();
    }

    private Stream<String> decidingNames() {
        return Stream.concat(
                filter.columns().stream(), expressions.values().stream().flatMap(one -> one.columns().stream()));
    }

    private Optional<Long> column(TableVersion table, String name) {
        return table.column(StreamNames.of(versions).columns(table.number()).column(name))
                .map(TableColumn::id);
    }

    /** Returns why the filter does not select the rows of a table that its author meant. */
    public Optional<String> outdatedFilter(TableVersion table) {
        return unknownColumn(table)
                .map(column -> "the filter reads the column " + column + ", which the table does not have")
                .or(() -> unknownLabel(table, true)
                        .map(column -> "the filter compares the column " + column
                                + " with a label that its enum does not have"));
    }

    /**
     * Returns why the filter does not fit a row of a table in which one of its columns has got another type. All rows would seem to have
     * left the filter, because values of different types are not equal.
     */
    public Optional<String> retypedFailure(LogBatch batch, int i) {
        return filter.where()
                .filter(where -> batch.version(i)
                        .filter(table ->
                                where.columnsOf(table.name()).stream().anyMatch(name -> isRetyped(table, name)))
                        .isPresent())
                .map(where -> where.evaluateWithSameTypes(batch.valuesAt(i)))
                .filter(result -> result.verdict() == FilterResult.Verdict.FAILED)
                .map(FilterResult::reason);
    }

    private boolean isRetyped(TableVersion table, String name) {
        return column(table, name).flatMap(table::column).stream()
                .anyMatch(now -> versions.history(table.tableId()).stream()
                        .flatMap(was -> column(was, name).flatMap(was::column).stream())
                        .anyMatch(was -> was.type().oid() != now.type().oid()));
    }

    public boolean namesLostLabel(TableVersion table) {
        return unknownLabel(table, false).isPresent();
    }

    /**
     * Returns the column of a label that the enum has lost. A filter may name both the old and the new name of a label.
     *
     * @param orNever whether a label counts that no table can have, because retention deletes old versions
     */
    private Optional<String> unknownLabel(TableVersion table, boolean orNever) {
        Map<String, Set<String>> texts =
                filter.where().map(Where::comparedTexts).orElse(Map.of());
        return filter.where().stream()
                .flatMap(where -> where.columnsOf(table.name()).stream())
                .filter(name -> {
                    Set<String> named = texts.getOrDefault(name, Set.of());
                    List<String> present = labels(table, name);
                    return named.stream()
                            .filter(text -> !present.isEmpty() && !present.contains(text))
                            .anyMatch(text -> versions.history(table.tableId()).stream()
                                    .filter(was -> was.number() < table.number())
                                    .map(was -> labels(was, name))
                                    .filter(before -> before.contains(text))
                                    .reduce((earlier, later) -> later)
                                    .map(before -> named.stream()
                                            .filter(present::contains)
                                            .allMatch(before::contains))
                                    .orElseGet(() -> orNever
                                            && tables().stream()
                                                    .filter(other ->
                                                            column(other, name).isPresent())
                                                    .map(other -> labels(other, name))
                                                    .noneMatch(all -> all.isEmpty() || all.contains(text))));
                })
                .findFirst();
    }

    private List<String> labels(TableVersion table, String name) {
        return column(table, name)
                .flatMap(table::column)
                .map(column -> column.type().labels())
                .orElse(List.of());
    }

    /** Returns a column that the filter reads from this table, and that the table has lost or that no table has. */
    private Optional<String> unknownColumn(TableVersion table) {
        return filter.where().stream()
                .flatMap(where -> where.columnsOf(table.name()).stream())
                .filter(name -> column(table, name).isEmpty())
                .filter(name -> versions.history(table.tableId()).stream()
                                .anyMatch(was -> was.column(name).isPresent())
                        || tables().stream()
                                .allMatch(other -> column(other, name).isEmpty()))
                .findFirst();
    }

    /** Returns whether the rows of the source tell what the copy should have, apart from those that an archive keeps. */
    public boolean isReconcilable() {
        return obstacle(sink.config(), expressions, List.of(Action.INSERT, Action.UPDATE))
                .isEmpty();
    }

    /** Returns why the rows of the source do not tell what a copy should have that needs these actions. */
    public static Optional<String> obstacle(
            GroupConfig config, Map<String, ValueExpression> expressions, List<Action> needed) {
        GroupFilter filter = GroupFilter.compile(config);
        for (Action action : needed) {
            if (!filter.wants(action)) {
                return Optional.of(lacks(action));
            }
        }
        if (filter.where().filter(where -> !where.selectsByRow()).isPresent()) {
            return Optional.of(
                    "its filter depends on more than the values of a row, so the source does not tell which rows the copy should have");
        }
        MessageShape shape = GroupSettings.transformOf(config).shape();
        if (shape instanceof MessageShape.Body body && body.expression().readsContext()) {
            return Optional.of("its body has the context of transactions, which the rows of the source do not have");
        }
        if (shape instanceof Format format && format != Format.NATIVE && format != Format.ROW) {
            return Optional.of("its format describes events, and not rows");
        }
        return expressions.entrySet().stream()
                .filter(setting -> !setting.getValue().isOfRow())
                .findFirst()
                .map(setting -> "its setting " + setting.getKey()
                        + " depends on more than the values of a row, so the source does not tell where a row belongs");
    }

    public static String lacks(Action action) {
        return "it gets no events with the action " + action.word() + ", so its copy is not meant to equal the source";
    }
}
