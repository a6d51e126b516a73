package dev.penstock.replicator.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.json.JsonBytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFormTest {

    /** Type oid | name | text of Postgres: the declared form is that of the rendered value. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "16 | bool | t",
                "20 | int8 | 7",
                "21 | int2 | 7",
                "23 | int4 | 7",
                "25 | text | 7",
                "26 | oid | 7",
                "28 | xid | 7",
                "700 | float4 | 7.5",
                "701 | float8 | 7.5",
                "790 | money | $7.00",
                "1082 | date | 2026-11-21",
                "1114 | timestamp | 2026-11-21 10:00:00",
                "1184 | timestamptz | 2026-11-21 10:00:00+00",
                "1560 | bit | 1",
                "1700 | numeric | 7",
                "2950 | uuid | 00000000-0000-0000-0000-000000000007",
                "5069 | xid8 | 7",
                "16384 | citext | 7"
            })
    void shouldBeWhatTheRendererWrites(int oid, String name, String text) throws Exception {
        Map<Integer, TypeDefinition> types = Map.of(oid, new TypeDefinition(name, 0, 0, ',', List.of()));
        byte[] value = text.getBytes(StandardCharsets.UTF_8);
        for (NumberForm form : NumberForm.values()) {
            NumberForms forms = new NumberForms(form == NumberForm.SAFE ? NumberForm.TEXT : form, form);
            JsonBytes out = new JsonBytes(1 << 10);
            TypeRenderers.of(oid, types, forms, xid -> false).render(value, 0, value.length, out);
            char first = (char) out.copy(0, 1)[0];

            assertThat(JsonForm.of(oid, types, forms))
                    .satisfies(declared -> assertThat(
                                    first == '"'
                                            ? List.of(JsonForm.Scalar.TEXT)
                                            : first == 't'
                                                    ? List.of(JsonForm.Scalar.BOOLEAN)
                                                    : List.of(JsonForm.Scalar.NUMBER, JsonForm.Scalar.NUMBER_OR_TEXT))
                            .contains(
                                    declared instanceof JsonForm.BuiltIn builtIn
                                            ? builtIn.scalar()
                                            : (JsonForm.Scalar) declared));
        }
    }
}
