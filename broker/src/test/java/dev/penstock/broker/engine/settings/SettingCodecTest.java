package dev.penstock.broker.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.http.Json;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingCodecTest {

    private static final Setting<Integer> WEIGHT = Setting.tagged(
                    1, Feature.TAGGED_SETTINGS, "weight", ValueType.integer(1, 9), "")
            .byDefault(3);
    private static final Setting<JsonNode> SHAPE = Setting.tagged(
            2,
            Feature.MORE_SINK_SETTINGS,
            "shape",
            ValueType.<JsonNode>json("type: object", (value, name) -> value, value -> value),
            "");
    private static final Setting<String> PASSWORD = Setting.tagged(
                    3, Feature.TAGGED_SETTINGS, "password", ValueType.text("TEXT", (text, name) -> {}), "")
            .secret();
    private static final Setting<Boolean> LOUD =
            Setting.tagged(4, Feature.TAGGED_SETTINGS, "loud", ValueType.flag(), "");
    private static final Optional<MasterKey> KEY = Optional.of(new MasterKey("a master key of 32 characters or more"));

    private final SettingCodec codec = new SettingCodec(() -> Feature.LATEST_LEVEL, KEY);

    private static TaggedFields apply(SettingCodec codec, String body, TaggedFields stored) {
        JsonNode members = Json.object(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        return stored.changedBy(
                codec.change(SettingValues.read(List.of(WEIGHT, SHAPE, PASSWORD, LOUD), members), "group a", stored));
    }

    private static void assertRefused(Runnable call, ErrorCode code, String message) {
        assertThatThrownBy(call::run)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void shouldStoreValuesAndKeepFieldsThatItDoesNotKnow() {
        TaggedFields unknown = TaggedFields.NONE.with(99, new byte[] {7});

        TaggedFields stored = apply(codec, "{'weight':4,'loud':true,'shape':{'a':['ä',{'b':1}]}}", unknown);

        assertThat(WEIGHT.in(stored)).contains(4);
        assertThat(LOUD.in(stored)).contains(true);
        assertThat(SHAPE.shownIn(stored).orElseThrow()).hasToString("{\"a\":[\"ä\",{\"b\":1}]}");
        assertThat(apply(codec, "{'weight':3,'loud':null,'shape':null}", stored))
                .isEqualTo(unknown);
        assertThat(WEIGHT.in(unknown)).contains(3);
    }

    @Test
    void shouldRefuseAnInvalidValueAndASettingOfALaterLevel() {
        SettingCodec upgrading = new SettingCodec(() -> 5, KEY);

        assertRefused(
                () -> apply(codec, "{'weight':10}", TaggedFields.NONE),
                ErrorCode.INVALID_REQUEST,
                "from 1 to 9 for 'weight'");
        assertRefused(
                () -> apply(upgrading, "{'shape':{}}", TaggedFields.NONE), ErrorCode.UPGRADE_UNFINISHED, "'shape'");
        assertThat(apply(upgrading, "{'weight':4,'shape':null}", TaggedFields.NONE)
                        .tags())
                .containsExactly(1);
    }

    @Test
    void shouldSealASecretForItsOwnerAndKeepItsBytesWhenItIsRepeated() {
        TaggedFields stored = apply(codec, "{'password':'open sesame'}", TaggedFields.NONE);

        assertThat(new String(stored.get(3), StandardCharsets.ISO_8859_1)).doesNotContain("sesame");
        assertThat(PASSWORD.shownIn(stored).orElseThrow()).hasToString("true");
        assertThat(codec.reveal(PASSWORD, "group a", stored)).contains("open sesame");
        assertThat(apply(codec, "{'password':'open sesame'}", stored)).isEqualTo(stored);
        assertThat(apply(codec, "{'password':'other'}", stored)).isNotEqualTo(stored);
        assertRefused(() -> codec.reveal(PASSWORD, "group b", stored), ErrorCode.MASTER_KEY, "'password'");
        assertRefused(
                () -> apply(new SettingCodec(() -> Feature.LATEST_LEVEL, Optional.empty()), "{'password':'x'}", stored),
                ErrorCode.MASTER_KEY,
                "no master key");
    }

    @Test
    void shouldReadTheReleasedTextOfASource() {
        for (String text : List.of("string", "number", "number bigint=safe")) {
            SourceSetup setup = new SourceSetup("url", "db", "slot", "pub", List.of(), text, "", new byte[0]);

            TaggedFields fields = CaptureSettings.of(new AddedSource("crm", 1, setup));

            assertThat(CaptureSettings.BIGINT.in(fields)).contains(text.endsWith("safe") ? "safe" : "number");
            assertThat(CaptureSettings.NUMERIC.in(fields)).contains(text.split(" ", -1)[0]);
        }
    }
}
