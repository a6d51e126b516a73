package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.base.config.Address;
import dev.penstock.broker.engine.settings.AddedSourceSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Writes where a source is, and the figures that only the leader knows of it. Unknown ones are null. Thread-safe; reads the store. */
final class SourceFigures {

    private final SourceService service;
    private final Supplier<List<SourceStatus>> statuses;
    private final Clock clock;

    SourceFigures(SourceService service, Supplier<List<SourceStatus>> statuses, Clock clock) {
        this.service = service;
        this.statuses = statuses;
        this.clock = clock;
    }

    /** The source as its settings describe it. */
    Optional<SourceState> described(String source) {
        return service.configOf(source)
                .map(config -> SourceState.intended(source, 0, config.database(), config.slot(), config.publication()));
    }

    void write(JsonGenerator out, String source) throws IOException {
        Optional<SourceConfig> config = service.configOf(source);
        out.writeStringField("host", config.map(SourceFigures::hosts).orElse(null));
        out.writeStringField("role", config.map(SourceConfig::user).orElse(null));
        out.writeStringField(
                "origin",
                config.map(known -> service.isConfigured(source) ? "configuration" : "cluster")
                        .orElse(null));
        Optional<SourceSetup> setup = service.setupOf(source);
        if (setup.isPresent()) {
            out.writeStringField("url", setup.get().url());
            if (!setup.get().passwordFile().isEmpty()) {
                out.writeStringField("password_file", setup.get().passwordFile());
            }
        }
        writeSettings(out, source);
        Optional<SourceStatus> status = statuses.get().stream()
                .filter(one -> one.source().equals(source))
                .findFirst();
        out.writeObjectField(
                "lag_seconds",
                status.map(one -> one.lagSeconds(clock.millis() * 1_000))
                        .filter(lag -> lag >= 0)
                        .orElse(null));
        Optional<SourceStatus> ofSlot = status.filter(one -> one.retainedWalBytes() >= 0);
        out.writeObjectField(
                "retained_wal_bytes", ofSlot.map(SourceStatus::retainedWalBytes).orElse(null));
        out.writeObjectField(
                "wal_limit_bytes",
                ofSlot.map(one -> one.safeWalBytes() < 0 ? -1 : one.retainedWalBytes() + one.safeWalBytes())
                        .orElse(null));
    }

    private static String hosts(SourceConfig config) {
        return config.addresses().stream()
                .map(address -> new Address(address.getHostString(), address.getPort()).toString())
                .collect(Collectors.joining(","));
    }

    private void writeSettings(JsonGenerator out, String source) throws IOException {
        Optional<TaggedFields> fields = service.settingsOf(source);
        for (Setting<?> setting : AddedSourceSettings.ALL) {
            Optional<JsonNode> value = fields.flatMap(setting::shownIn);
            if (value.isPresent()) {
                out.writeObjectField(setting.name(), value.get());
            }
        }
    }
}
