package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.stats.History;
import dev.penstock.broker.features.groups.stats.History.Slot;
import dev.penstock.broker.features.groups.stats.Sample;
import dev.penstock.broker.features.groups.stats.Sample.Figures;
import dev.penstock.broker.features.groups.stats.Step;
import dev.penstock.broker.features.groups.stats.TableEvents;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.model.GroupState;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** {@code GET /v1/stats}. Each node responds from its own copy of the history. Thread-safe. */
public final class StatsApi implements RouteHandler {

    /** Below this level the other nodes get no samples from the leader. */
    private static final int FEATURE_LEVEL = 5;

    private static final long MIN_RANGE_SECONDS = 60;
    private static final long MAX_RANGE_SECONDS = (long) Step.KEPT * Step.COARSE.seconds();
    private static final int MAX_TABLES = 100;

    private static final List<Map.Entry<String, ToDoubleFunction<Figures>>> SERIES = List.of(
            Map.entry("delivered", Figures::delivered),
            Map.entry("acknowledged", Figures::acknowledged),
            Map.entry("redelivered", Figures::redelivered),
            Map.entry("dead", Figures::dead),
            Map.entry("backlog", Figures::backlog),
            Map.entry("in_flight", Figures::inFlight),
            Map.entry("oldest_unsettled_seconds", Figures::oldestUnsettledSeconds),
            Map.entry("latency_p50_seconds", Figures::latencyP50Seconds),
            Map.entry("latency_p99_seconds", Figures::latencyP99Seconds));

    private final History history;
    private final GroupService groups;
    private final AppliedState state;
    private final ReaderPool readers;
    private final Clock clock;

    private StatsApi(History history, GroupService groups, AppliedState state, ReaderPool readers, Clock clock) {
        this.history = history;
        this.groups = groups;
        this.state = state;
        this.readers = readers;
        this.clock = clock;
    }

    public static Route route(
            History history, GroupService groups, AppliedState state, ReaderPool readers, Clock clock) {
        return Route.of(
                "GET",
                "/v1/stats",
                Access.monitor(),
                new ProblemForm(),
                new StatsApi(history, groups, state, readers, clock));
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery("range", "group");
        long range = Durations.parseMillis(exchange.request().query("range").orElse("10m"), "'range'") / 1_000;
        if (range < MIN_RANGE_SECONDS || range > MAX_RANGE_SECONDS) {
            throw HttpFailure.invalid("expected 1m to 1h for 'range'");
        }
        Optional<String> group = exchange.request().query("group").map(GroupNames::checkedGroup);
        return readers.read(() -> {
            if (!state.hasFeatureLevel(FEATURE_LEVEL)) {
                throw new HttpFailure(
                        ErrorCode.UPGRADE_UNFINISHED,
                        "statistics are available when the upgrade of the cluster is finished");
            }
            Step step = Step.forRange(range);
            List<Slot> slots = history.range(step, range, clock.instant().getEpochSecond());
            Optional<GroupState> ofGroup = group.map(this::watched);
            return Response.of(200, Response.JSON, Json.bytes(out -> write(out, step, slots, ofGroup)));
        });
    }

    private GroupState watched(String name) {
        GroupState group = groups.state(name)
                .orElseThrow(() ->
                        new HttpFailure(ErrorCode.UNKNOWN_GROUP, "expected a group, but there is no '" + name + "'"));
        history.watch(name, clock.instant().getEpochSecond());
        return group;
    }

    private static void write(JsonGenerator out, Step step, List<Slot> slots, Optional<GroupState> group)
            throws IOException {
        List<Sample> samples =
                slots.stream().flatMap(slot -> slot.sample().stream()).toList();
        out.writeStartObject();
        out.writeNumberField("step_seconds", step.seconds());
        out.writeObjectField("times", slots.stream().mapToLong(Slot::seconds).toArray());
        writeLeaders(out, samples);
        out.writeObjectFieldStart("series");
        if (group.isEmpty()) {
            writeSeries(out, "events", slots, Optional::of, Sample::eventsPerSecond);
        }
        for (Map.Entry<String, ToDoubleFunction<Figures>> series : SERIES) {
            writeSeries(out, series.getKey(), slots, sample -> figures(sample, group), series.getValue());
        }
        out.writeEndObject();
        if (group.isEmpty()) {
            writeSources(out, slots, samples);
            writeTables(out, samples);
            out.writeObjectField(
                    "groups",
                    slots.get(slots.size() - 1).sample().map(Sample::groupCount).orElse(null));
        }
        out.writeEndObject();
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

    private static void writeLeaders(JsonGenerator out, List<Sample> samples) throws IOException {
        out.writeArrayFieldStart("leaders");
        for (Sample.Leader leader :
                samples.stream().map(Sample::leader).distinct().toList()) {
            out.writeStartObject();
            out.writeStringField("node", leader.node());
            out.writeNumberField("term", leader.term());
            out.writeStringField(
                    "since", Instant.ofEpochMilli(leader.sinceWallMillis()).toString());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void writeSources(JsonGenerator out, List<Slot> slots, List<Sample> samples) throws IOException {
        out.writeArrayFieldStart("sources");
        for (String name : new TreeSet<>(
                samples.isEmpty()
                        ? Set.of()
                        : samples.get(samples.size() - 1).sources().keySet())) {
            Function<Sample, Optional<Sample.Source>> source =
                    sample -> Optional.ofNullable(sample.sources().get(name));
            out.writeStartObject();
            out.writeStringField("name", name);
            writeSeries(out, "events", slots, source, Sample.Source::eventsPerSecond);
            writeSeries(out, "lag_bytes", slots, source, Sample.Source::lagBytes);
            writeSeries(out, "retained_wal_bytes", slots, source, Sample.Source::retainedWalBytes);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void writeTables(JsonGenerator out, List<Sample> samples) throws IOException {
        Map<TableEvents.Table, Double> means = new HashMap<>();
        samples.forEach(sample -> sample.tables()
                .forEach((table, rate) -> means.merge(table, (double) rate / samples.size(), Double::sum)));
        out.writeArrayFieldStart("tables");
        for (Map.Entry<TableEvents.Table, Double> table : means.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MAX_TABLES)
                .toList()) {
            out.writeStartObject();
            out.writeStringField("stream", table.getKey().stream());
            out.writeStringField("table", table.getKey().table());
            out.writeFieldName("events_per_second");
            writeFigure(out, table.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static <T> void writeSeries(
            JsonGenerator out,
            String name,
            List<Slot> slots,
            Function<Sample, Optional<T>> part,
            ToDoubleFunction<T> value)
            throws IOException {
        out.writeArrayFieldStart(name);
        for (Slot slot : slots) {
            writeFigure(
                    out, slot.sample().flatMap(part).map(value::applyAsDouble).orElse(Double.NaN));
        }
        out.writeEndArray();
    }

    /** Writes null for NaN and for a negative number, which both stand for unknown. */
    static void writeFigure(JsonGenerator out, double value) throws IOException {
        if (Double.isNaN(value) || value < 0) {
            out.writeNull();
        } else if (value == Math.rint(value)) {
            out.writeNumber((long) value);
        } else {
            out.writeNumber(BigDecimal.valueOf(Math.round(value * 10_000), 4)
                    .stripTrailingZeros()
                    .toPlainString());
        }
    }
}
