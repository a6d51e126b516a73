package dev.penstock.broker.features.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.engine.sinks.SinkSpec;
import dev.penstock.broker.features.archives.FillPorts;
import dev.penstock.broker.features.archives.FillService;
import dev.penstock.broker.features.archives.api.ArchiveTableApi;
import dev.penstock.broker.features.archives.api.FillApi;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.replay.ReplayService;
import dev.penstock.broker.features.replay.api.ReplayApi;
import dev.penstock.broker.features.verification.Verifications;
import dev.penstock.broker.features.verification.Verifier;
import dev.penstock.broker.features.verification.api.VerificationApi;
import dev.penstock.broker.features.verification.compare.Comparison;
import dev.penstock.broker.features.verification.compare.LargeRowTurn;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The sinks of a node. They can be stored and tested, and a task that is given {@link #stored} runs them. */
public final class ServedSinks {

    /** Keeps what the metrics would get. */
    public static final class Observed implements SinkObserver {

        public final Queue<String> counted = new ConcurrentLinkedQueue<>();
        public volatile Set<String> disabled = Set.of();

        @Override
        public void sent(String sink, Attempt attempt) {
            counted.add(sink + " " + attempt.accepted() + " " + attempt.rejected() + " " + attempt.failed());
        }

        @Override
        public void existing(Set<String> sinks, Set<String> disabledNow) {
            disabled = disabledNow;
        }
    }

    public static final String MASTER_KEY = "a master key of 32 characters or more";

    public final Observed ofSinks = new Observed();
    public final Observed ofWebhooks = new Observed();
    public final SinkService service;
    public final StoredSinks stored;

    public ServedSinks(GroupService groups, AppliedState state, Optional<MasterKey> masterKey, List<SinkType> types) {
        this(groups, TestPorts.of(TestPorts.OFFLINE.http(), Clock.systemUTC(), state), masterKey, types);
    }

    public ServedSinks(GroupService groups, SinkPorts ports, String masterKey) {
        this(groups, ports, Optional.of(new MasterKey(masterKey)), List.of(new MemorySinkType(), SinkTypes.WEBHOOK));
    }

    private ServedSinks(GroupService groups, SinkPorts ports, Optional<MasterKey> masterKey, List<SinkType> types) {
        service = new SinkService(
                groups, new SinkDestinations(types, ports, new SettingCodec(ports.state(), masterKey), "demo"));
        stored = new StoredSinks(service, ofSinks, ofWebhooks, Scratch.ofThisMachine());
    }

    public static SettingValues ofWebhook(Map<String, ?> members) {
        return SettingValues.read(EndpointSettings.ALL, new ObjectMapper().<JsonNode>valueToTree(members));
    }

    /** Returns an attempt with this many events that the endpoint answers with this status. */
    public static Attempt attempt(long wallMillis, int events, int status) {
        int failed = status == 200 ? 0 : events;
        Outcome outcome = (failed == 0 ? Outcome.ACCEPTED : Outcome.rejected("no"))
                .with(new Outcome.Response(status, "", 3, Map.of(), ""));
        return new Attempt(
                wallMillis,
                3,
                Collections.nCopies(events, "01H"),
                Collections.nCopies(events, 0L),
                1,
                events - failed,
                failed,
                failed,
                outcome);
    }

    public CompletableFuture<SinkService.Created> createWebhook(
            String name, String stream, StartPosition start, GroupConfig config, Map<String, ?> settings) {
        return service.create(
                new SinkService.Wanted(name, stream, SinkTypes.WEBHOOK, config, ofWebhook(settings)), start);
    }

    public CompletableFuture<Long> update(String webhook, Map<String, ?> settings) {
        return service.update(webhook, change(webhook, settings));
    }

    public CompletableFuture<SinkTester.Tested> test(String name) {
        return service.test(service.named(name), change(name, Map.of()), SourceView.Published.UNKNOWN);
    }

    private SinkService.Change change(String name, Map<String, ?> settings) {
        return new SinkService.Change(service.named(name).group().id(), SinkService.NO_CHANGE, ofWebhook(settings));
    }

    public SigningSecret rotate(String webhook, long overlapMillis) {
        SigningSecret secret = SigningSecret.create(new SecureRandom());
        service.rotate(webhook, secret, overlapMillis).join();
        return secret;
    }

    public SinkStatus status(String name) {
        return stored.status(service.named(name));
    }

    public SinkSpec spec(String name) {
        return stored.active(true).stream()
                .filter(spec -> spec.group().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the routes that read what sinks have written: verifications of copies, fills from archives, and replays. */
    public List<Route> readingRoutes(
            GroupService groups, LocalLog log, GroupWaits waits, HttpCounters counters, ReaderPool readers) {
        List<Route> routes = new ArrayList<>();
        Comparison.Ports compared = new Comparison.Ports(
                service,
                stored,
                source -> SourceView.Published.UNKNOWN,
                waits,
                counters.responseMemory().turn(),
                new LargeRowTurn(),
                Path.of("target"));
        routes.addAll(new VerificationApi(new Verifier(new Verifications(groups, compared), log), readers).routes());
        FillPorts fills = new FillPorts(
                log, log, service.destinations(), counters.responseMemory().turn(), Scratch.ofThisMachine());
        routes.addAll(new ArchiveTableApi(log, Clock.systemUTC(), readers).routes());
        FillService filling = new FillService(fills);
        routes.addAll(new FillApi(filling, readers).routes());
        ReplayService replays =
                new ReplayService(log, log, counters.responseMemory().turn(), filling);
        routes.addAll(new ReplayApi(replays, groups, readers).routes());
        return routes;
    }
}
