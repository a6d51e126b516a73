package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.WithheldColumn;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.engine.events.StreamRulesCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.warnings.GoneNames;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.sources.warnings.ReadColumns;
import dev.penstock.broker.features.sources.warnings.Withholdings;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.lineage.Lineage;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says what migrations have done to the names that groups use. Reads the stored versions of tables. Thread-safe. */
public final class MigrationCheck {

    /** Above it all results are computed again, without those of deleted groups. */
    private static final int MAX_RESULTS = 20_000;

    /** @param revision of the stream's tables */
    private record Result(GroupConfig config, long revision, GroupNeeds gone, Withholdings withholdings) {}

    private final AppliedState state;
    private final CompiledFilters filters;
    private final Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions;
    private final StreamRulesCache streamRules = new StreamRulesCache();
    private final Map<Integer, Result> byGroup = new ConcurrentHashMap<>();

    MigrationCheck(
            AppliedState state,
            CompiledFilters filters,
            Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions) {
        this.state = state;
        this.filters = filters;
        this.sinkExpressions = sinkExpressions;
    }

    GroupNeeds gone(GroupState group) {
        if (namesNoColumns(group.config())) {
            return GroupNeeds.MET;
        }
        try (MachineView view = state.openView()) {
            return result(view, group).gone();
        }
    }

    public List<WithheldColumn> withheld(GroupState group) {
        if (namesNoColumns(group.config())) {
            return List.of();
        }
        try (MachineView view = state.openView()) {
            return result(view, group).withholdings().open(view, group);
        }
    }

    /** Returns the rules as a reader would have them that is created now. */
    StreamRules ofNewReader(ColumnRules rules, String source) {
        if (rules.rules().isEmpty()) {
            return StreamRules.NONE;
        }
        try (MachineView view = state.openView()) {
            return view.stream(source)
                    .map(stream -> streamRules.of(view, stream.id(), rules, StreamRules.NOW))
                    .orElseGet(() -> new StreamRules(rules, Lineage.NONE, StreamRules.NOW));
        }
    }

    StreamNames names(String source) {
        try (MachineView view = state.openView()) {
            return view.stream(source)
                    .map(stream -> StreamNames.of(view.tables(stream.id())))
                    .orElse(StreamNames.NONE);
        }
    }

    /** Returns a table with the partitions and children that the stream has, under whose names its changes can come. */
    List<TableName> family(String source, TableName table) {
        Stream<TableName> below = newestVersions(source).stream()
                .filter(version ->
                        version.ancestors().stream().anyMatch(one -> one.name().equals(table)))
                .map(TableVersion::name);
        return Stream.concat(Stream.of(table), below).toList();
    }

    /** Returns the consumers of a source whose filter, key columns or other expressions read this column in one of the tables. */
    List<GroupState> readersOf(String source, List<TableName> tables, String column) {
        try (MachineView view = state.openView()) {
            int streamId = view.stream(source).map(StreamState::id).orElse(-1);
            return view.groups().stream()
                    .filter(group -> group.streamId() == streamId && !namesNoColumns(group.config()))
                    .filter(group -> filters.of(group)
                            .map(filter -> filter.today(view.tables(streamId)))
                            .map(today -> new ReadColumns(group.config(), today, expressionsOf(group.config())))
                            .filter(read -> tables.stream().anyMatch(table -> read.has(table, column)))
                            .isPresent())
                    .toList();
        }
    }

    /** Returns the groups that get the events of a source. */
    List<GroupState> consumersOf(String source) {
        try (MachineView view = state.openView()) {
            int streamId = view.stream(source).map(StreamState::id).orElse(-1);
            return view.groups().stream()
                    .filter(group -> group.streamId() == streamId)
                    .toList();
        }
    }

    private List<ValueExpression> expressionsOf(GroupConfig config) {
        List<ValueExpression> expressions =
                new ArrayList<>(sinkExpressions.apply(config).values());
        if (GroupSettings.transformOf(config).shape() instanceof MessageShape.Body body) {
            expressions.add(body.expression());
        }
        return expressions;
    }

    /** A client of Prisma Pulse gets only the events that have the name of its model's table. */
    boolean followsTables(GroupState group) {
        if (!group.followsTables() || group.config().filter().tables().isEmpty()) {
            return false;
        }
        try (MachineView view = state.openView()) {
            return ConsumerKind.of(view, group) != ConsumerKind.PULSE;
        }
    }

    List<TableVersion> newestVersions(String source) {
        try (MachineView view = state.openView()) {
            return view.stream(source)
                    .map(stream -> StoredPublication.newest(view.tables(stream.id())))
                    .orElse(List.of());
        }
    }

    /** Returns the number of the newest version of the source's tables. */
    public int newestVersion(String source) {
        try (MachineView view = state.openView()) {
            return view.stream(source)
                    .map(stream -> view.tables(stream.id()).lastNumber())
                    .orElse(TableVersion.NONE);
        }
    }

    private static boolean namesNoColumns(GroupConfig config) {
        return config.queue().isPresent()
                || (config.filter().where().isEmpty()
                        && config.keyColumns().isEmpty()
                        && config.settings().equals(TaggedFields.NONE));
    }

    private Result result(MachineView view, GroupState group) {
        long revision = view.tables(group.streamId()).revision();
        GroupConfig config = group.config();
        Result known = byGroup.get(group.id());
        if (known != null && known.revision == revision && known.config.equals(config)) {
            return known;
        }
        Transform transform = GroupSettings.transformOf(config);
        List<ValueExpression> expressions = expressionsOf(config);
        StreamRules rules = streamRules.of(view, group, transform.columns());
        Optional<GroupFilter> today = filters.of(group).map(filter -> filter.today(view.tables(group.streamId())));
        GroupNeeds gone = today.map(filter -> new GoneNames(config, filter, expressions, rules).find())
                .orElse(GroupNeeds.MET);
        TableFilter selected = today.map(GroupFilter::tables)
                .orElseGet(() -> new TableFilter(config.filter().tables()));
        Result result = new Result(config, revision, gone, new Withholdings(selected, rules));
        if (byGroup.size() >= MAX_RESULTS) {
            byGroup.clear();
        }
        byGroup.put(group.id(), result);
        return result;
    }
}
