package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.DestinationId;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster that is upgraded while it has a webhook and a sink with secret URLs. */
class SealedUrlsTest {
    private static final String HOOK = "https://example.com/token-1?code=token-2";
    private static final String INDEX = "https://example.com/token-3";

    private final LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(Feature.SEALED_FIELDS.level() - 1)));
    private final SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), 1_000, () -> 0);
    private final ServedSinks served = withKey(ServedSinks.MASTER_KEY);
    private final SinkType type = served.service.destinations().type("meilisearch");

    @BeforeEach
    void create() {
        Events.open(log);
        served.createWebhook("hook", "main", new StartPosition.Earliest(), GroupConfig.defaults(), Map.of("url", HOOK))
                .join();
        addSink("index", INDEX);
    }

    private ServedSinks withKey(String masterKey) {
        return new ServedSinks(groups.service(), log, Optional.of(new MasterKey(masterKey)), SinkTypes.ALL);
    }

    private boolean addSink(String name, String endpoint) {
        GroupConfig ordered =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();
        SettingValues values =
                SettingValues.of(type.settings(), Map.of("endpoint", endpoint, "api_key", "a-key", "mirror", true));
        return served.service
                .create(new SinkService.Wanted(name, "main", type, ordered, values), new StartPosition.Earliest())
                .join()
                .group()
                .existed();
    }

    private void change(ServedSinks by, String setting, String value) {
        SettingValues values = SettingValues.of(type.settings(), Map.of(setting, value));
        by.service
                .update(
                        "index",
                        new SinkService.Change(by.service.named("index").group().id(), SinkService.NO_CHANGE, values))
                .join();
    }

    private void finishUpgrade() {
        log.submit(List.of(new Command.RaiseFeatureLevel(Feature.SEALED_FIELDS.level())))
                .join();
    }

    /** The leader stores one thing for a sink at a time. */
    private void lead(ServedSinks leader) {
        for (int round = 0; round < 3; round++) {
            leader.stored.active(true);
        }
    }

    private String plainTexts() {
        return served.service.named("hook").row().orElseThrow().webhook().url() + " "
                + new String(served.service.named("index").fields().settings().get(1), StandardCharsets.UTF_8);
    }

    private ObjectNode shown(ServedSinks by, String name) {
        return by.service
                .destinations()
                .open(by.service.named(name), SettingValues.NONE)
                .withoutSecrets();
    }

    private DestinationId idOf(String name) {
        return DestinationId.of(type, served.service.named(name).fields().settings());
    }

    @Test
    void shouldEncryptThemWhenTheUpgradeIsFinishedAndChangeNothingElse() {
        lead(served);
        served.stored.recordFailingSince(served.spec("hook"), 7).join();
        served.stored.recordFailingSince(served.spec("index"), 7).join();
        DestinationId before = idOf("index");
        assertThat(plainTexts()).as("an older leader reads them").contains(HOOK, INDEX);

        finishUpgrade();
        lead(served);

        assertThat(plainTexts()).doesNotContain("token");
        assertThat(shown(served, "hook").path("url").asText()).isEqualTo(HOOK);
        assertThat(shown(served, "index").path("endpoint").asText()).isEqualTo(INDEX);
        assertThat(idOf("index")).isEqualTo(before);
        assertThat(served.stored.all()).map(StoredSink::failingSinceWallMillis).containsExactly(7L, 7L);
        assertThat(addSink("index", INDEX)).as("a repeated creation").isTrue();
    }

    @Test
    void shouldTellDestinationsApartByTheirEncryptedPaths() {
        DestinationId first = idOf("index");
        finishUpgrade();
        lead(served);

        change(served, "endpoint", INDEX + "-b");
        assertThat(idOf("index").server()).isNotEqualTo(first.server());
        change(served, "endpoint", INDEX);
        assertThat(idOf("index")).isEqualTo(first);
        change(served, "index", "'v2_' + metadata.schema + metadata.table");
        assertThat(idOf("index"))
                .isNotEqualTo(first)
                .extracting(DestinationId::server)
                .isEqualTo(first.server());
        change(served, "endpoint", "https://example.com");

        assertThat(idOf("index").server()).isNotEqualTo(first.server());
        assertThat(shown(served, "index").path("endpoint").asText()).isEqualTo("https://example.com");
    }

    @Test
    void shouldLoseNoUrlToALeaderWithAnotherMasterKey() {
        ServedSinks other = withKey("another master key of 32 characters");
        DestinationId before = idOf("index");
        finishUpgrade();

        lead(other);
        assertThat(plainTexts()).contains(HOOK, INDEX);
        lead(served);
        change(other, "api_key", "a-key");

        assertThat(other.stored.active(true)).isEmpty();
        assertThat(shown(other, "hook").path("url").asText()).isEqualTo("https://example.com");
        change(other, "endpoint", INDEX);
        assertThat(other.status("index").fault().isEmpty()).isTrue();
        assertThat(idOf("index")).isEqualTo(before);
    }

    @Test
    void shouldStoreNoFormerSecretsDuringTheUpgrade() {
        served.rotate("hook", 0);

        assertThat(served.service.named("hook").group().config().settings().isEmpty())
                .isTrue();
    }
}
