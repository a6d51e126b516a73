package dev.penstock.storage.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSliceTest {

    private static JsonSlice slice(String json) {
        return JsonSlice.of(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldFindValuesBetweenWhiteSpaceAndBracketsInStrings() {
        JsonSlice json = slice("{ \"a\\/\" :\n[ 1e3 , \"]\\\\\" , { \"b\" : [ ] } ] , \"\" : null }");

        assertThat(json.members().keySet()).containsExactly("a/", "");
        assertThat(json.member("a/").texts()).containsExactly("1e3", "]\\", "{ \"b\" : [ ] }");
        assertThat(json.member("a/").elements().count()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "aé€😀z", "\"\\\b\f\n\r\t\1€", "\ud800-"})
    void shouldReadAndWriteLongTextsAsJacksonDoes(String part) throws IOException {
        String text = part.repeat(3 * TextBuilder.PART_LENGTH);
        ObjectMapper jackson = new ObjectMapper();
        JsonSlice ours = JsonOutput.quoted(text);

        assertThat(jackson.readValue(ours.bytes(), String.class)).isEqualTo(text);
        assertThat(JsonSlice.of(jackson.writeValueAsBytes(text)).text()).isEqualTo(text);
        assertThat(ours.text()).isEqualTo(text);
        assertThat(ours.beginning(10)).startsWith(text.substring(0, 11)).hasSizeLessThan(text.length());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"a", "{\"a\"", "{\"a\":}", "{\"a\":[1}", "{\"\\u1\":1}", "{a:1}"})
    void shouldRefuseWhatIsCutShort(String json) {
        assertThatThrownBy(() -> slice(json).members()).isInstanceOf(MalformedJsonException.class);
    }
}
