package dev.penstock.broker.engine.settings;

import dev.penstock.base.Released;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stored setting keeps its meaning. That includes its default, because a value that equals the default is not stored. */
class ReleasedSettingsTest {

    private final List<String> lines = new ArrayList<>();

    private void gather(String owner, List<Setting<?>> settings) {
        lines.add(owner);
        for (Setting<?> setting : settings) {
            lines.add("%s %s: tag %d, level %d, %s, default %s%s"
                    .formatted(
                            owner,
                            setting.name(),
                            setting.tag(),
                            setting.level(),
                            setting.type().argument(),
                            setting.defaultJson().map(Object::toString).orElse("none"),
                            setting.isSecret() ? ", secret" : ""));
            if (setting.isRequired()) {
                lines.add("needs " + owner + ": " + setting.name());
            }
        }
    }

    @Test
    void shouldKeepTagsTypesAndDefaults() throws IOException {
        gather("group", GroupSettings.FURTHER);
        gather("source", CaptureSettings.ALL);
        gather(
                "webhook",
                EndpointSettings.ALL.stream().filter(Setting::isTagged).toList());
        gather("timer", TimerSettings.ALL);
        gather("documents", DocumentSettings.ALL);
        gather("sink", SinkSettings.SHARED);
        SinkTypes.ALL.forEach(type -> gather("sink " + type.name(), type.settings()));

        Released.assertKept("settings.txt", lines);
    }
}
