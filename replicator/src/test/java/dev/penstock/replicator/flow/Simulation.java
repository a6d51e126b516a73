package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableVersion;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Run of one seed: leaders change, connections break, replies are lost, and the WAL grows. */
final class Simulation {

    enum Sabotage {
        NONE,
        NO_COMPARE,
        /** Sabotage: sometimes reports a command as applied that never was. */
        FORGETS
    }

    /** Totals over many seeds, which show that the faults occurred. */
    static final class Totals {
        long reconnects;
        long takeovers;
        long unknownOutcomes;
        long lateApplications;
        long resumedWithinTransaction;
        long refusedByCompare;
        long idleBounds;
        long promotions;
    }

    private static final int ROUGH_STEPS = 1_500;
    private static final int CALM_STEPS = 20_000;

    private final SplittableRandom random;
    private final Sabotage sabotage;
    private final Totals totals;
    private final FakeWalsender walsender;
    private final FakeReplicatedLog log;
    private final List<Pending<?>> pending = new ArrayList<>();
    private final List<SourceLoop> leaders = new ArrayList<>();
    private long nowNanos = 1;
    private long term;
    private boolean rough = true;
    private long checkpointed;
    /** One in so many commands is lost, late, or without a reply; differs between runs. */
    private final int faultsIn;

    Simulation(long seed, Sabotage sabotage, Totals totals) {
        this.random = new SplittableRandom(seed);
        this.faultsIn = 8 << random.nextInt(4);
        this.sabotage = sabotage;
        this.totals = totals;
        this.log = new FakeReplicatedLog("main", new Unreliable(), sabotage != Sabotage.NO_COMPARE);
        this.walsender = new FakeWalsender(random.split(), this::confirmed);
        walsender.migrates = true;
    }

    FakeReplicatedLog log() {
        return log;
    }

    void run() {
        elect();
        for (int i = 0; i < ROUGH_STEPS; i++) {
            disturb();
            step();
        }
        rough = false;
        for (int i = 0; i < CALM_STEPS && !complete(); i++) {
            step();
        }
        // All late commands have arrived by now, and must have no effect.
        while (!pending.isEmpty()) {
            pending.remove(0).apply();
        }
        assertThat(log.events().stream().map(SimulatedSource::line)).isEqualTo(walsender.expected());
        checkVersions();
        totals.reconnects += walsender.reconnects;
        totals.idleBounds += log.bounds();
    }

    /** Each migration has one schema event, and each row the version of its table's last one. */
    private void checkVersions() {
        Map<String, TableVersion> versions = new HashMap<>();
        for (ChangeEvent event : log.allEvents()) {
            if (event.subject().kind() == EventSubject.Type.TABLE) {
                TableVersion version =
                        log.tables().version(event.subject().version()).orElseThrow();
                TableVersion before =
                        Objects.requireNonNullElse(versions.put(event.subject().name(), version), version);
                assertThat(version.name().table()).isEqualTo(event.subject().name());
                assertThat(TableChange.between(before, version)).hasSize(event.action() == Action.SCHEMA ? 1 : 0);
            }
        }
    }

    private boolean complete() {
        return log.eventCount() >= walsender.expected().size()
                && walsender.confirmed().equals(walsender.end());
    }

    private void step() {
        nowNanos += random.nextInt(rough ? 3_000_000 : 10_000_000);
        deliver();
        // A deposed leader continues for a while beside the new one.
        for (SourceLoop leader : List.copyOf(leaders)) {
            leader.step(nowNanos);
        }
    }

    private void disturb() {
        if (random.nextInt(4) == 0) {
            walsender.commitSomething();
        }
        if (random.nextInt(60) == 0) {
            walsender.cut();
        }
        if (random.nextInt(150) == 0) {
            walsender.crash(checkpointed);
        }
        if (random.nextInt(300) == 0) {
            walsender.promote(checkpointed);
            totals.promotions++;
        }
        if (random.nextInt(80) == 0) {
            checkpointed = walsender.confirmed().value();
        }
        if (random.nextInt(120) == 0) {
            elect();
        }
        if (leaders.size() > 1 && random.nextInt(20) == 0) {
            leaders.remove(0);
        }
        if (random.nextInt(200) == 0) {
            nowNanos += 12_000_000_000L; // long enough for an idle bound, or for silence to be noticed
        }
    }

    private void elect() {
        term++;
        totals.takeovers += term > 1 ? 1 : 0;
        SourceConfig config = new SourceConfig(
                "main",
                "jdbc:none",
                "role",
                () -> "",
                FakeWalsender.SLOT,
                FakeWalsender.PUBLICATION,
                List.of(),
                "cluster",
                "n" + random.nextInt(3),
                new SourceConfig.Limits(
                        1 << 20,
                        50 + random.nextInt(400),
                        1 + random.nextInt(8),
                        random.nextInt(5),
                        1 + random.nextInt(1500),
                        15_000,
                        true),
                false,
                SettingValues.NONE);
        String name = ReaderName.of(config.clusterId(), config.nodeId(), term).toString();
        leaders.add(new SourceLoop(
                config,
                log,
                walsender.serverFor(name),
                Runnable::run,
                Runnable::run,
                term,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                new Random(random.nextLong()),
                () -> {}));
        log.state().ifPresent(state -> totals.resumedWithinTransaction += state.endsTransaction() ? 0 : 1);
    }

    /** Checks confirmations: the log has everything that Postgres may forget, and the permission for it. */
    private void confirmed(Lsn flushed) {
        SourceState state = log.state().orElseThrow(() -> new AssertionError("confirmed before there was a source"));
        assertThat(flushed.isAfter(state.bound()))
                .as("confirmed " + flushed + ", the log's bound is " + state.bound())
                .isFalse();
    }

    // ---- transport to the log ----

    private final class Pending<T> {
        private final Supplier<T> command;
        private final CompletableFuture<T> response;
        private boolean applied;

        Pending(Supplier<T> command, CompletableFuture<T> response) {
            this.command = command;
            this.response = response;
        }

        void apply() {
            if (applied) {
                return;
            }
            applied = true;
            T decided = command.get();
            if (decided instanceof SourceLog.AppendOutcome.Mismatch
                    || decided instanceof SourceLog.AppendOutcome.Duplicate) {
                totals.refusedByCompare++;
            }
            if (response.isDone()) {
                totals.lateApplications++;
            }
            response.complete(decided);
        }

        void unknown() {
            totals.unknownOutcomes++;
            response.completeExceptionally(new TimeoutException("no answer"));
        }
    }

    /** Applies commands late, in their order, but for those with an unknown outcome, which may arrive at any time. */
    private final class Unreliable implements FakeReplicatedLog.Transport {
        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            CompletableFuture<T> response = new CompletableFuture<>();
            pending.add(new Pending<>(command, response));
            return response;
        }
    }

    private void deliver() {
        int count = random.nextInt(4);
        for (int i = 0; i < count && !pending.isEmpty(); i++) {
            if (!rough || random.nextInt(faultsIn) != 0) {
                oldest(false);
                continue;
            }
            switch (random.nextInt(3)) {
                case 0 -> oldest(true); // applied, but the reply is lost
                case 1 -> pending.remove(random.nextInt(pending.size())).unknown(); // lost
                default -> pending.get(random.nextInt(pending.size())).unknown(); // may still be applied, later
            }
        }
    }

    @SuppressWarnings("unchecked")
    private void oldest(boolean silently) {
        Pending<Object> next = (Pending<Object>) pending.remove(0);
        if (silently && !next.response.isDone()) {
            next.unknown();
        }
        if (sabotage == Sabotage.FORGETS && rough && random.nextInt(100) == 0) {
            next.response.complete(new SourceLog.AppendOutcome.Stored(0, 0));
            return;
        }
        next.apply();
    }
}
