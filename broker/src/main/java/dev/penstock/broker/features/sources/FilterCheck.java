package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.warnings.FilterWarnings;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.sources.warnings.SpellingWarnings;
import dev.penstock.broker.features.sources.warnings.TransformNames;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.expressions.Misfits;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.AcceptedCauses;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks filters and transforms against what their source publishes, which only the leader knows, and only while it reads the source. Otherwise
 * a new reader is judged by the tables as they were last seen. Thread-safe.
 */
public final class FilterCheck {

    /** A look at the publication is given up after this time, and the next request begins another one. */
    private static final Duration LONGEST_LOOK = Duration.ofMinutes(1);

    private static final long POLL_MILLIS = 50;

    private final Looks<Void> looks = new Looks<>();
    private final SourceView sources;
    private final FeatureSupport cluster;
    private final CompiledFilters filters;
    private final Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions;
    private final PublicationCache<List<Warning>> ofGroups;
    private final PublicationCache<GroupNeeds> needs;
    private final MigrationCheck migrations;

    FilterCheck(
            SourceView sources,
            AppliedState state,
            CompiledFilters filters,
            Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions) {
        this.sinkExpressions = sinkExpressions;
        this.sources = sources;
        this.cluster = state;
        this.filters = filters;
        this.ofGroups = new PublicationCache<>(sources);
        this.needs = new PublicationCache<>(sources);
        this.migrations = new MigrationCheck(state, filters, sinkExpressions);
    }

    public MigrationCheck migrations() {
        return migrations;
    }

    /**
     * Reads the publication again, because a filter often follows a migration at once. Completes on a thread that must not be kept
     * busy. Fails with a temporary refusal if the source is still connecting after the wait, or Postgres has not responded.
     *
     * @param request equals that of a repetition, which takes over a look that was late
     */
    public CompletableFuture<Void> refresh(String source, Object request, Duration wait) {
        return looks.await(List.of(source, request), wait, () -> look(source), () -> tryAgain(source));
    }

    /** The same for a plan, which blocks. */
    public void awaitRefresh(String source) {
        Looks.within(Looks.WAIT_OF_PLAN, look(source), () -> tryAgain(source)).join();
    }

    private CompletableFuture<Void> look(String source) {
        return Looks.within(LONGEST_LOOK, look(source, LONGEST_LOOK.toMillis() / POLL_MILLIS), () -> tryAgain(source));
    }

    /** A source can begin to connect again during the look, for example because its settings have changed. */
    private CompletableFuture<Void> look(String source, long polls) {
        if (polls == 0) {
            return CompletableFuture.failedFuture(tryAgain(source));
        }
        if (sources.isOpening(source)) {
            return new CompletableFuture<Long>()
                    .completeOnTimeout(polls - 1, POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .thenCompose(left -> look(source, left));
        }
        return sources.refreshPublished(source)
                .thenCompose(read ->
                        sources.isOpening(source) ? look(source, polls - 1) : CompletableFuture.completedFuture(null));
    }

    private static Refused tryAgain(String source) {
        return new Refused(
                ErrorCode.SOURCE_UNAVAILABLE,
                "the tables of source '" + source
                        + "' have not been read in time, because it is still connecting, Postgres is slow,"
                        + " or a table with a row filter is locked; try again");
    }

    public ReaderAdmission admission() {
        return new ReaderAdmission(this, cluster, sinkExpressions);
    }

    public List<Warning> warnings(GroupState group, String source) {
        Stream<Warning> withheld = migrations.withheld(group).stream()
                .limit(FilterWarnings.MAX_WARNINGS)
                .map(one -> new Warning("values of " + one.name() + " are withheld, because " + one.reason() + ". "
                        + one.fix(group.name())));
        return Stream.concat(withheld, ofNames(group, source).stream()).toList();
    }

    /** Returns the tables and columns that the group names and the source does not publish. */
    GroupNeeds missing(GroupState group, String source) {
        return cached(
                        needs,
                        group,
                        source,
                        (filter, published) -> GroupNeeds.missing(group, today(filter, source), published)
                                .and(neverHidden(group.config(), filter, source)))
                .orElse(GroupNeeds.MET)
                .and(migrations.gone(group))
                .and(new GroupNeeds(List.of(), List.of(), unaccepted(group, source)));
    }

    /** The names of tables and columns have an alert of their own, which also covers the tables that a group waits for. */
    private List<Hazard> unaccepted(GroupState group, String source) {
        List<Hazard> hazards = hazards(group, source);
        if (hazards.isEmpty()) {
            return List.of();
        }
        AcceptedCauses accepted = AcceptedCauses.of(group.config());
        return hazards.stream()
                .filter(hazard -> hazard.risk() != Risk.UNKNOWN_NAMES
                        || hazard.ids().stream().anyMatch(id -> id.kind().equals(Misfits.NO_LABEL)))
                .filter(hazard -> !accepted.covers(hazard, table -> namesOf(table, source)))
                .toList();
    }

    /** Returns the hazards of a stored group, whether it has accepted them or not. */
    List<Hazard> hazards(GroupState group, String source) {
        return Warning.hazards(ofNames(group, source));
    }

    /** Returns all names that the table which has this name today has had. */
    Stream<String> namesOf(String table, String source) {
        return migrations.names(source).lineage().tables().stream()
                .filter(one -> !one.isDropped() && one.name().text().equals(table))
                .flatMap(one -> one.namesFrom(0).stream())
                .map(TableName::text);
    }

    /** Returns the refusal of leaving these columns out of the publication, for each consumer that reads one. */
    public List<Hazard> ofExclusion(String source, TableName table, List<String> columns, Predicate<String> consumers) {
        Published published = sources.published(source);
        List<TableName> family = migrations.family(source, table);
        return columns.stream()
                .filter(column -> !published.known()
                        || family.stream()
                                .anyMatch(one -> published
                                        .columns()
                                        .getOrDefault(one.text(), List.of())
                                        .contains(column)))
                .flatMap(column -> migrations.readersOf(source, family, column).stream()
                        .filter(group -> consumers.test(group.name()))
                        .map(group -> Hazard.of(
                                        Risk.UNKNOWN_NAMES,
                                        "the consumer " + group.name() + " reads " + table.text() + "." + column
                                                + ", and would stop working without it",
                                        "Change the consumer " + group.name() + " first, so that it does not read "
                                                + column)
                                .with(Hazard.Acceptable.NO)))
                .limit(FilterWarnings.MAX_WARNINGS)
                .toList();
    }

    /** Returns the consumers whose filter has the name of one of these tables. */
    public List<String> consumersNaming(String source, List<TableName> tables) {
        return migrations.consumersOf(source).stream()
                .filter(group -> filters.of(group)
                        .map(filter -> today(filter, source).tables())
                        .filter(named -> tables.stream().anyMatch(named::names))
                        .isPresent())
                .map(GroupState::name)
                .toList();
    }

    /**
     * Returns the refusal of taking the old values from these tables, for each consumer that needs them and does not accept the risk.
     * One that does gets its alert afterwards, because it cannot accept the cause before that is there.
     */
    public List<Hazard> ofLostOldValues(String source, List<String> tables) {
        Published now = sources.lastSeen(source);
        Map<String, List<String>> oldValues = new HashMap<>(now.oldValues());
        Set<TableName> asked = tables.stream().map(TableName::parse).collect(Collectors.toSet());
        for (TableVersion table : migrations.newestVersions(source)) {
            if (asked.contains(table.name())
                    || table.ancestors().stream().anyMatch(one -> asked.contains(one.name()))) {
                oldValues.put(table.name().text(), table.key());
            }
        }
        Published after = new Published(
                now.known(), now.columns(), oldValues, now.children(), now.facts(), now.documents(), now.wholeRows());
        return migrations.consumersOf(source).stream()
                .flatMap(group -> Acceptance.ofCreation(AcceptedRisks.of(group.config()))
                        .refused(
                                Warning.hazards(warnings(group, source, after)),
                                Warning.hazards(warnings(group, source, now)))
                        .stream()
                        .map(hazard -> ofLoss(group, hazard)))
                .limit(FilterWarnings.MAX_WARNINGS)
                .toList();
    }

    private static Hazard ofLoss(GroupState group, Hazard hazard) {
        String update = "`penstock groups update " + group.name() + " ";
        Hazard.Fix fix = hazard.fix();
        String accept = AcceptedRisks.option(AcceptedRisks.of(group.config()), Stream.of(hazard.risk()));
        return Hazard.of(
                        hazard.risk(),
                        "the consumer " + group.name() + " needs the old values; without them, " + hazard.cause(),
                        hazard.acceptable() == Hazard.Acceptable.YES
                                ? "Accept this limitation with " + update + "--accept " + accept + "`"
                                : "")
                .fixedBy(Hazard.Fix.of(
                        fix.options().isEmpty()
                                ? "Change the consumer " + group.name() + " first"
                                : fix.sentence() + " with " + update + fix.options() + "`"))
                .with(hazard.acceptable());
    }

    private List<Warning> warnings(GroupState group, String source, Published published) {
        GroupConfig config = group.config();
        return filters.of(group)
                .map(filter -> warnings(
                        config,
                        filter,
                        GroupSettings.transformOf(config),
                        sinkExpressions.apply(config),
                        source,
                        published))
                .orElse(List.of());
    }

    /** Returns the columns that the group is to hide, and of which nobody knows what they are called today. */
    private GroupNeeds neverHidden(GroupConfig config, GroupFilter filter, String source) {
        Transform transform = GroupSettings.transformOf(config);
        return transform.columns().hides()
                ? new GroupNeeds(
                        List.of(),
                        names(transform, config.filter(), filter, source, sources.published(source))
                                .untraceable())
                : GroupNeeds.MET;
    }

    private List<Warning> ofNames(GroupState group, String source) {
        GroupConfig config = group.config();
        return cached(
                        ofGroups,
                        group,
                        source,
                        (filter, published) -> config.queue().isPresent()
                                ? List.<Warning>of()
                                : warnings(
                                        config,
                                        filter,
                                        GroupSettings.transformOf(config),
                                        sinkExpressions.apply(config),
                                        source,
                                        published))
                .orElse(List.of());
    }

    /** Empty if only a newer version can read the group's filter. */
    private <T> Optional<T> cached(
            PublicationCache<T> cache, GroupState group, String source, BiFunction<GroupFilter, Published, T> compute) {
        boolean follows = migrations.followsTables(group);
        return filters.of(group)
                .map(filter -> cache.get(
                        source,
                        migrations.names(source).revision(),
                        new PublicationCache.Reader(group.config(), follows),
                        published -> compute.apply(filter.followingTables(follows), published)));
    }

    /** Returns the filter with the names that the published tables and their columns have today. */
    public GroupFilter today(GroupFilter filter, String source) {
        return today(filter, source, sources.published(source));
    }

    private GroupFilter today(GroupFilter filter, String source, Published published) {
        return filter.today(
                migrations.names(source),
                table -> !published.known() || published.columns().containsKey(table.text()));
    }

    /**
     * Returns the warnings that a group would have.
     *
     * @param ofSink the expressions of a sink, which the configuration does not have before it is stored
     */
    public List<Warning> warnings(
            GroupConfig config, Transform transform, Map<String, ValueExpression> ofSink, String source) {
        GroupFilter filter = GroupFilter.compile(config);
        Map<String, ValueExpression> expressions = ofSink.isEmpty() ? sinkExpressions.apply(config) : ofSink;
        Published published = sources.published(source);
        List<Warning> certain = warnings(config, filter, transform, expressions, source, published);
        if (published.known()) {
            return certain;
        }
        Stream<Warning> ofStored =
                warnings(config, filter, transform, expressions, source, sources.lastSeen(source)).stream()
                        .filter(warning -> warning.hazard().isPresent() && !certain.contains(warning))
                        .map(Warning::asLastSeen);
        return Stream.concat(certain.stream(), ofStored).toList();
    }

    /** Returns the warnings of a reader that has no group. */
    public List<Warning> warnings(EventFilter filter, Transform transform, String source) {
        return warnings(new GroupConfig.Builder().filter(filter).build(), transform, Map.of(), source);
    }

    private List<Warning> warnings(
            GroupConfig config,
            GroupFilter filter,
            Transform transform,
            Map<String, ValueExpression> expressions,
            String source,
            Published published) {
        TransformNames names = names(transform, config.filter(), filter, source, published);
        GroupFilter today = today(filter, source, published);
        // The pattern for all tables selects the same rows as no tables, and so has the same warnings.
        GroupConfig plain = config.filter().namesAllTables()
                ? new GroupChange.Builder()
                        .filter(config.filter().withTables(List.of()))
                        .build()
                        .applyTo(config)
                : config;
        List<Warning> all = new ArrayList<>(FilterWarnings.of(plain, today, transform, expressions, published));
        if (SinkTypes.ordersByTextOfKey(config)) {
            all.addAll(SpellingWarnings.of(today, migrations.newestVersions(source)));
        }
        names.warnings().forEach(text -> all.add(new Warning(text)));
        expressions.forEach((setting, expression) -> names.unknownColumn(expression)
                .ifPresent(unknown -> all.add(Warning.of(Warning.unknownName(
                        "",
                        setting + " " + new TreeSet<>(expression.columns()),
                        "in " + setting + ", " + unknown.getMessage(),
                        "",
                        "Use only columns in " + setting + " that the messages have")))));
        return all.stream()
                .map(warning -> warning.map(hazard -> hazard.in(source)))
                .toList();
    }

    /** Returns whether the table is known to exist, and its changes are published under no name. */
    public boolean isLeftOut(String source, TableName table) {
        PublicationFacts.Unpublished found =
                sources.published(source).facts().unpublished().get(table.text());
        return found != null
                && found.kind() != PublicationFacts.Kind.BY_PARTITIONS
                && found.kind() != PublicationFacts.Kind.BY_ROOT;
    }

    /** Returns the publication as the last {@link #refresh} or a later look has found it. */
    public Published published(String source) {
        return sources.published(source);
    }

    /** Returns the tables of a source as they were last seen, sorted, and with each partitioned table in the place of its partitions. */
    public List<String> presentTables(String source) {
        Published seen = sources.lastSeen(source);
        TableFilter all = new TableFilter(List.of());
        return seen.columns().keySet().stream()
                .map(TableName::parse)
                .filter(all::wants)
                .map(table -> seen.facts().identities().wholeOf(table, all).exactText())
                .distinct()
                .sorted()
                .toList();
    }

    public boolean lacksFullIdentity(String source, String table) {
        return sources.published(source).oldValues().containsKey(table);
    }

    public PublicationFacts publication(String source) {
        return sources.published(source).facts();
    }

    public boolean knowsTables(String source) {
        return sources.published(source).known();
    }

    public TransformNames names(Transform transform, EventFilter written, GroupFilter filter, String source) {
        return names(transform, written, filter, source, sources.lastSeen(source));
    }

    private TransformNames names(
            Transform transform, EventFilter written, GroupFilter filter, String source, Published published) {
        return new TransformNames(
                transform,
                written,
                today(filter, source, published),
                published,
                migrations.ofNewReader(transform.columns(), source));
    }
}
