package dev.penstock.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceHeadersTest {

    private static final String PARENT = "00-" + "ab".repeat(16) + "-" + "cd".repeat(8) + "-01";

    private static byte[] event(String parent, String state) {
        JsonSlice context = JsonOutput.object()
                .put("traceparent", parent)
                .put("tracestate", state)
                .finish();
        return ("{\"record\":{},\"metadata\":{\"xid\":1,\"context\":" + context.written() + "}}")
                .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void shouldPassOnOnlyWhatHasTheFormOfTheStandard() {
        assertThat(TraceHeaders.of(event(PARENT, "a=1, t@v=x:y")))
                .isEqualTo(Map.of("traceparent", PARENT, "tracestate", "a=1, t@v=x:y"));
        for (String state : List.of("", "a=1\r\nb: 2", "a", "a=\u00e9", "a=" + "1".repeat(511))) {
            assertThat(TraceHeaders.of(event(PARENT, state))).as(state).containsOnlyKeys("traceparent");
        }
        for (String parent : List.of("", PARENT + "\n", PARENT.replace("ab", "00"), PARENT.replace("cd", "CD"))) {
            assertThat(TraceHeaders.of(event(parent, "a=1"))).as(parent).isEmpty();
        }
    }

    @Test
    void shouldGiveARequestOnlyTheTraceOfAllItsEvents() {
        SinkEvent one = sinkEvent(event(PARENT, ""));
        SinkEvent other = sinkEvent(event(PARENT.replace("ab", "ef"), ""));

        assertThat(TraceHeaders.ofAll(List.of(one, one))).containsOnlyKeys("traceparent");
        assertThat(TraceHeaders.ofAll(List.of(one, other))).isEmpty();
    }

    private static SinkEvent sinkEvent(byte[] json) {
        return new SinkEvent(0, "id", Action.INSERT, "public", "orders", 0, new byte[0], json, json);
    }
}
