package dev.penstock.sinks.types.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import org.junit.jupiter.api.Test;

class ArchiveSinkTypeTest {
    private static final GroupConfig HOLDING =
            new GroupConfig.Builder().hold(true).build();

    private static Destination open(GroupConfig stored) {
        SettingValues values = SettingValues.NONE.with(ArchiveAccess.TARGET, "/mnt/lake");
        return new ArchiveSinkType()
                .destination(new SinkConfig("lake", "c-1", "main", stored, values), TestPorts.OFFLINE);
    }

    private static GroupConfig transformed(String json) {
        return HOLDING.withSettings(TaggedFields.NONE.with(GroupConfig.TRANSFORM_TAG, json.getBytes(UTF_8)));
    }

    @Test
    void shouldNotOpenWithStoredSettingsThatWouldChangeOrLoseEvents() {
        assertThat(open(transformed("{\"exclude\":{\"public.users\":[\"hash\"]}}"))
                        .archive())
                .isPresent();

        assertThatThrownBy(() -> open(transformed("{\"format\":\"row\"}")))
                .hasMessageContaining("is an archive, which cannot rename columns or change the format");
        assertThatThrownBy(() -> open(GroupConfig.defaults()))
                .hasMessageContaining("is an archive, which cannot let retention delete");
    }
}
