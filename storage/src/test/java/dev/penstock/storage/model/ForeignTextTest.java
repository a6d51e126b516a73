package dev.penstock.storage.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ForeignTextTest {

    @Test
    void shouldEndASentenceAtItsFirstQuote() {
        assertThat(ForeignText.beforeQuote("no answer: wait (SQLSTATE 57014: a) private (SQLSTATE 22P02: b)"))
                .isEqualTo("no answer: wait (SQLSTATE 57014) [details withheld]");
        assertThat(ForeignText.beforeQuote("unexpected: " + new NumberFormatException("private")))
                .isEqualTo("unexpected: java.lang.NumberFormatException [details withheld]");
        assertThat(ForeignText.beforeQuote("the slot is gone: resync")).isEqualTo("the slot is gone: resync");
    }

    @Test
    void shouldKeepOnlyKnownWords() {
        assertThat(ForeignText.knownWords("private (SQLSTATE 23505, table private)"))
                .isEqualTo("SQLSTATE 23505 [details withheld]");
        assertThat(ForeignText.knownWords("Kafka does not let this user write to the topics [private]"))
                .isEqualTo("Kafka does not let this user write [details withheld]");
        assertThat(ForeignText.knownWords("no request succeeded since 2026-01-02T03:04:05Z"))
                .endsWith("05Z");
    }

    @Test
    void shouldLogTheClassesAndStacksOfAFailureWithoutItsMessages() {
        Exception failure = new IllegalStateException("SQLSTATE 22P02: private", new IOException("private"));
        failure.addSuppressed(new IOException("private"));
        StringWriter log = new StringWriter();

        ForeignText.forLog(failure).printStackTrace(new PrintWriter(log));

        assertThat(log.toString())
                .contains("IllegalStateException SQLSTATE 22P02", "IOException", "ForeignTextTest.java")
                .doesNotContain("private");
    }
}
