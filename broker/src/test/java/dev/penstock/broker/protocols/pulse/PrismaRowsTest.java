package dev.penstock.broker.protocols.pulse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrismaRowsTest {

    private static final String HEAD = "\"id\":\"00000000000000000000000007\",\"modelName\":\"Item\",";

    private static Optional<String> written(Action action, String record, String changes) {
        String json = "{\"record\":" + record + ",\"changes\":" + changes + ",\"metadata\":{\"key\":{\"id\":1}}}";
        PrismaRows.Outcome outcome = PrismaRows.event(
                new RenderedEvent(
                        7,
                        new UUID(0, 7),
                        json.getBytes(StandardCharsets.UTF_8),
                        action,
                        "public",
                        "items",
                        new Lsn(1),
                        0),
                Subscriptions.filter(""),
                false,
                Long.MAX_VALUE);
        return outcome instanceof PrismaRows.Message message
                ? Optional.of(new String(message.bytes(), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "'id':1 | 'id':1",
                "'full_name':'ä' | 'fullName':'ä'",
                "'role':'ADMIN' | 'role':'ADMIN'",
                "'big':9223372036854775807 | 'big':{'$type':'BigInt','value':'9223372036854775807'}",
                "'big':'9223372036854775807' | 'big':{'$type':'BigInt','value':'9223372036854775807'}",
                "'price':'19.90' | 'price':{'$type':'Decimal','value':'19.90'}",
                "'price':19.90 | 'price':{'$type':'Decimal','value':'19.90'}",
                "'at':'2026-11-21T10:00:00.123456+00:00' | 'at':{'$type':'DateTime','value':'2026-11-21T10:00:00.123456Z'}",
                "'at':'2026-11-21T10:00:00' | 'at':{'$type':'DateTime','value':'2026-11-21T10:00:00Z'}",
                "'at':'2026-11-21' | 'at':{'$type':'DateTime','value':'2026-11-21T00:00:00Z'}",
                "'at':'10:30:00' | 'at':{'$type':'DateTime','value':'1970-01-01T10:30:00Z'}",
                "'at':'10:30:00+02' | 'at':{'$type':'DateTime','value':'1970-01-01T10:30:00Z'}",
                "'price':'-$1,234.50' | 'price':{'$type':'Decimal','value':'-1234.50'}",
                "'at':'infinity' | 'at':{'$type':'DateTime','value':'infinity'}",
                "'at':null | 'at':null",
                "'ok':true | 'ok':true",
                "'bin':'\\\\x00ff' | 'bin':{'$type':'Bytes','value':'AP8='}",
                "'doc':{'a':[1.10]} | 'doc':{'$type':'Json','value':'{\\'a\\':[1.10]}'}",
                "'tags':['a',null] | 'tags':['a',null]",
                "'nums':[1] | 'nums':[{'$type':'BigInt','value':'1'}]",
                "'nums':null | 'nums':[]",
                "'other':1 |",
            })
    void shouldWriteValuesByTheirType(String column, String field) {
        String expected = field == null ? "" : field.replace('\'', '"');

        assertThat(written(Action.INSERT, "{" + column.replace('\'', '"') + "}", "{}"))
                .contains("{\"action\":\"create\"," + HEAD + "\"created\":{" + expected + "}}");
    }

    @Test
    void shouldWriteTheOldRowOnlyIfItIsWhole() {
        String row = "{\"id\":1,\"full_name\":\"b\"}";

        assertThat(written(Action.UPDATE, row, "{\"full_name\":\"a\"}"))
                .contains("{\"action\":\"update\"," + HEAD
                        + "\"before\":{\"id\":1,\"fullName\":\"a\"},\"after\":{\"id\":1,\"fullName\":\"b\"}}");
        assertThat(written(Action.UPDATE, row, "{\"id\":0}").orElseThrow()).contains("\"before\":null");
        assertThat(written(Action.DELETE, "{\"id\":1}", "{}"))
                .contains("{\"action\":\"delete\"," + HEAD + "\"deleted\":{\"id\":1}}");
    }

    @Test
    void shouldLeaveOutWhatIsNoRow() {
        assertThat(written(Action.TRUNCATE, "null", "{}")).isEmpty();
        assertThat(written(Action.GAP, "null", "{}")).isEmpty();
    }
}
