package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.stats.History;
import dev.penstock.broker.features.groups.stats.History.Slot;
import dev.penstock.broker.features.groups.stats.Sample;
import dev.penstock.broker.features.groups.stats.Sample.Figures;
import dev.penstock.broker.features.groups.stats.Step;
import dev.penstock.broker.features.groups.stats.TableEvents;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.GroupState;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The route of the statistics. Each node responds from its own copy of the history. Thread-safe. */
public record StatsApi(History history, GroupService groups, AppliedState state, ReaderPool readers, Clock clock) {

    private static final long MIN_RANGE_SECONDS = 60;
    private static final long MAX_RANGE_SECONDS = (long) Step.KEPT * Step.COARSE.seconds();
    private static final int MAX_TABLES = 100;

    private static final List<Map.Entry<String, ToDoubleFunction<Figures>>> SERIES = List.of(
            Map.entry("delivered", Figures::delivered),
            Map.entry("acknowledged", Figures::acknowledged),
            Map.entry("redelivered", Figures::redelivered),
            Map.entry("dead", Figures::dead),
            Map.entry("backlog", Figures::knownBacklog),
            Map.entry("in_flight", Figures::inFlight),
            Map.entry("oldest_unsettled_seconds", Figures::oldestUnsettledSeconds),
            Map.entry("latency_p50_seconds", Figures::latencyP50Seconds),
            Map.entry("latency_p99_seconds", Figures::latencyP99Seconds));

    record StatsQuery(
            @Doc("From `1m` to `1h`. A step has 5 seconds up to `10m`, and else 30.") @Default("10m")
            Duration range,

            @Doc("Returns the series of this group, without `events`, `sources`, `tables` and `groups`.")
            @As(GroupNames.OfGroup.class)
            Optional<String> group) {}

    @Doc("Each series has a value for each of `times`, which is null if it is unknown.")
    record Stats(
            @Safe int stepSeconds,

            @Safe @Doc("The end of each step, in seconds since 1970.")
            List<Long> times,

            @Safe List<SamplingLeader> leaders,

            @Safe
            @Doc(
                    "`events`, `delivered`, `acknowledged`, `redelivered` and `dead` per second; `backlog`, `in_flight` and `oldest_unsettled_seconds`; `latency_p50_seconds` and `latency_p99_seconds` from commit to acknowledgement.")
            Map<String, List<@Nullable BigDecimal>> series,

            @JsonUnwrapped Optional<OfCluster> cluster) {}

    record OfCluster(
            @Safe List<SourceSeries> sources,

            @Safe @Doc("The 100 busiest tables, with their mean rate.")
            List<TableRate> tables,

            @Safe @Doc("The number of groups.") @Nullable Integer groups) {}

    record SamplingLeader(
            @Safe String node, @Safe long term, @Safe Instant since) {}

    record SourceSeries(
            @Safe String name,
            @Safe List<@Nullable BigDecimal> events,
            @Safe List<@Nullable BigDecimal> lagBytes,
            @Safe List<@Nullable BigDecimal> retainedWalBytes) {}

    record TableRate(
            @Safe String stream, @Safe String table, @Safe BigDecimal eventsPerSecond) {}

    public Route route() {
        return Api.NODE
                .get("/v1/stats", Access.monitor())
                .named("stats", "Get rates, backlogs and latencies, of up to an hour.")
                .parameters(StatsQuery.class)
                .returns(200, Stats.class, "The samples, oldest first.")
                .fails(UNKNOWN_GROUP)
                .handle(call -> readers.read(() -> Reply.ok(read(call.parameters()))));
    }

    private Stats read(StatsQuery query) {
        long range = query.range().toSeconds();
        if (range < MIN_RANGE_SECONDS || range > MAX_RANGE_SECONDS) {
            throw HttpFailure.invalid("expected 1m to 1h for 'range'");
        }
        Step step = Step.forRange(range);
        List<Slot> slots = history.range(step, range, clock.instant().getEpochSecond());
        List<Sample> samples =
                slots.stream().flatMap(slot -> slot.sample().stream()).toList();
        Optional<GroupState> group = query.group().map(this::watched);
        Map<String, List<@Nullable BigDecimal>> series = new LinkedHashMap<>();
        if (group.isEmpty()) {
            series.put("events", series(slots, Optional::of, Sample::eventsPerSecond));
        }
        SERIES.forEach(one ->
                series.put(one.getKey(), series(slots, sample -> figures(sample, group), one.getValue())));
        return new Stats(
                step.seconds(),
                slots.stream().map(Slot::seconds).toList(),
                samples.stream()
                        .map(Sample::leader)
                        .distinct()
                        .map(one ->
                                new SamplingLeader(one.node(), one.term(), Instant.ofEpochMilli(one.sinceWallMillis())))
                        .toList(),
                series,
                group.isEmpty() ? Optional.of(ofCluster(slots, samples)) : Optional.empty());
    }

    private GroupState watched(String name) {
        GroupState group = groups.state(name)
                .orElseThrow(() -> new Refused(UNKNOWN_GROUP, "expected a group, but there is no '" + name + "'")
                        .about(name, Optional.empty()));
        history.watch(name, clock.instant().getEpochSecond());
        return group;
    }

    /** Samples from before a group's creation say nothing of it, or describe an earlier group of its name. */
    private static Optional<Figures> figures(Sample sample, Optional<GroupState> group) {
        if (group.isEmpty()) {
            return Optional.of(sample.all());
        }
        return sample.seconds() * 1_000 < group.get().createdWallMillis()
                ? Optional.empty()
                : sample.group(group.get().name());
    }

    private static OfCluster ofCluster(List<Slot> slots, List<Sample> samples) {
        Set<String> sources = samples.isEmpty()
                ? Set.of()
                : samples.get(samples.size() - 1).sources().keySet();
        return new OfCluster(
                sources.stream().sorted().map(name -> ofSource(name, slots)).toList(),
                busiestTables(samples),
                slots.get(slots.size() - 1).sample().map(Sample::groupCount).orElse(null));
    }

    private static SourceSeries ofSource(String name, List<Slot> slots) {
        Function<Sample, Optional<Sample.Source>> source =
                sample -> Optional.ofNullable(sample.sources().get(name));
        return new SourceSeries(
                name,
                series(slots, source, Sample.Source::eventsPerSecond),
                series(slots, source, Sample.Source::lagBytes),
                series(slots, source, Sample.Source::retainedWalBytes));
    }

    private static List<TableRate> busiestTables(List<Sample> samples) {
        Map<TableEvents.Table, Double> means = new HashMap<>();
        samples.forEach(sample -> sample.tables()
                .forEach((table, rate) -> means.merge(table, (double) rate / samples.size(), Double::sum)));
        return means.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MAX_TABLES)
                .map(mean -> new TableRate(mean.getKey().stream(), mean.getKey().table(), rounded(mean.getValue())))
                .toList();
    }

    private static <T> List<@Nullable BigDecimal> series(
            List<Slot> slots, Function<Sample, Optional<T>> part, ToDoubleFunction<T> value) {
        List<@Nullable BigDecimal> figures = new ArrayList<>();
        for (Slot slot : slots) {
            figures.add(
                    figure(slot.sample().flatMap(part).map(value::applyAsDouble).orElse(Double.NaN)));
        }
        return figures;
    }

    /** Returns null for NaN and for a negative number, which both stand for unknown. */
    static @Nullable BigDecimal figure(double value) {
        return Double.isNaN(value) || value < 0 ? null : rounded(value);
    }

    private static BigDecimal rounded(double value) {
        return value == Math.rint(value)
                ? BigDecimal.valueOf((long) value)
                : new BigDecimal(BigDecimal.valueOf(Math.round(value * 10_000), 4)
                        .stripTrailingZeros()
                        .toPlainString());
    }
}
