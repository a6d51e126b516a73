package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.base.alerts.Alert;
import dev.penstock.broker.base.alerts.Severity;
import dev.penstock.broker.base.alerts.Subject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafeSummaryTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backfill_failed | The backfill of t has failed: it cannot be evaluated: ERROR: private. | The backfill of t has failed
            backfill_failed | The backfill of t has failed: SQLSTATE 22P02: private.                | failed: SQLSTATE 22P02
            sink_disabled   | Sink s is disabled: index private responded with status 403.          | disabled: responded with status 403
            sink_held       | Sink s is held at offset 7 (insert of a.b): private. The key of the row is {"id":"SQLSTATE 12345"}. | Sink s is held at offset 7 (insert of a.b): [details withheld].
            sink_failing    | Messages of sink s wait: private.                                     | Messages of sink s wait
            sink_failing    | This alert applies to 2 more groups.                                  | 2 more groups.
            source_retrying | Source s is not read (server_error): why (SQLSTATE 22012: private).   | why (SQLSTATE 22012)
            disk_low        | Node n1 is short of space: 1 GiB is free.                             | 1 GiB is free.
            of_the_future   | private                                                               | A newer version
            """)
    void shouldKeepOnlyOurOwnWords(String code, String summary, String kept) {
        Alert alert = new Alert(code, Severity.WARNING, Subject.source("s"), 0, summary, "");

        assertThat(SafeSummary.of(alert)).contains(kept).doesNotContain("private");
    }
}
