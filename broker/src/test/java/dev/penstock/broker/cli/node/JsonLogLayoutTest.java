package dev.penstock.broker.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JsonLogLayoutTest {

    @Test
    void shouldWriteTheMembersThatTheManualNames() {
        assertThat(new JsonLogLayout().doLayout(event("orders"))).isEqualTo("""
                {"time":"1970-01-01T00:00:01.000Z","level":"WARN","thread":"main","logger":"a.B","message":"Table orders"}
                """);
    }

    @Test
    void shouldKeepAnyTextAndAnExceptionWithItsCauseOnOneLine() throws IOException {
        // given
        String name = "Zürich\"}\r\n{\"level\":\"ERROR\\\0";
        LoggingEvent event = event(name);
        event.setThrowableProxy(new ThrowableProxy(new IllegalStateException("outer", new IOException("inner"))));

        // when
        String line = new JsonLogLayout().doLayout(event);

        // then
        assertThat(line).hasLineCount(1);
        JsonNode entry = new ObjectMapper().readTree(line);
        assertThat(entry.path("message").asText()).isEqualTo("Table " + name);
        assertThat(entry.path("exception").asText())
                .startsWith("java.lang.IllegalStateException: outer")
                .contains("JsonLogLayoutTest.java", "Caused by: java.io.IOException: inner");
    }

    private static LoggingEvent event(String table) {
        LoggingEvent event = new LoggingEvent();
        event.setTimeStamp(1_000);
        event.setLevel(Level.WARN);
        event.setThreadName("main");
        event.setLoggerName("a.B");
        event.setMessage("Table {}");
        event.setArgumentArray(new Object[] {table});
        return event;
    }
}
