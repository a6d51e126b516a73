package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** A catalog in memory, whose sinks may block and do what a script says. */
final class ScriptedSinks implements SinkCatalog {

    interface Script {
        List<Outcome> send(long term, SinkBatch batch) throws Exception;

        default void closed() {}
    }

    final Map<String, String> disabled = new TreeMap<>();
    final Map<String, Long> failingSince = new TreeMap<>();
    /** This lists the calls of open and close. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    private final GroupService groups;
    private final List<Supplier<SinkSpec>> specs = new ArrayList<>();

    ScriptedSinks(GroupService groups) {
        this.groups = groups;
    }

    void add(String name, GroupConfig.Builder config, SinkLimits limits, Script script) {
        add(name, config, limits, new Writing(false, false, false, false, 0), script);
    }

    void add(String name, GroupConfig.Builder config, SinkLimits limits, Writing writing, Script script) {
        add(name, config.build(), limits, writing, script);
    }

    void add(String name, GroupConfig config, SinkLimits limits, Writing writing, Script script) {
        groups.create(name, "main", new StartPosition.Earliest(), config).join();
        specs.add(() -> new SinkSpec(
                name,
                groups.state(name).orElseThrow().planVersion(),
                name,
                true,
                0,
                limits,
                () -> sink(name, script),
                new SinkSpec.Batches(writing)));
    }

    private Sink sink(String name, Script script) {
        return new Sink() {
            private long term;

            @Override
            public Outcome open(long leaderTerm) {
                term = leaderTerm;
                calls.add("open " + name);
                return Outcome.ACCEPTED;
            }

            @Override
            public CompletableFuture<Outcome> check() {
                return CompletableFuture.completedFuture(Outcome.ACCEPTED);
            }

            @Override
            public CompletableFuture<List<Outcome>> send(SinkBatch batch) throws Exception {
                return CompletableFuture.completedFuture(script.send(term, batch));
            }

            @Override
            public void close() {
                calls.add("close " + name);
                script.closed();
            }
        };
    }

    void resume(String name) {
        disabled.remove(name);
        groups.update(name, new GroupChange.Builder().paused(false).build()).join();
    }

    @Override
    public List<SinkSpec> active(boolean leads) {
        return specs.stream()
                .map(Supplier::get)
                .filter(spec -> leads && !disabled.containsKey(spec.group()))
                .toList();
    }

    @Override
    public void onChange(Runnable listener) {}

    @Override
    public CompletableFuture<?> disable(SinkSpec sink, Failure reason) {
        disabled.put(sink.group(), reason.whole());
        return groups.update(
                sink.group(), new GroupChange.Builder().paused(true).build());
    }

    @Override
    public CompletableFuture<?> recordFailingSince(SinkSpec sink, long wallMillis) {
        failingSince.put(sink.group(), wallMillis);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void showPause(String group, long untilWallMillis) {}
}
