package dev.penstock.replicator.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceFault;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SqlFaultsTest {

    private static final PgSettings SETTINGS = new PgSettings("jdbc:none", "role", () -> "", "n", "s", "p", 15_000);

    private static SourceFault fault(String state, String message) {
        return SqlFaults.ofReading(new SQLException(message, state), SETTINGS);
    }

    /** The same change fails each time: endless retries would look like a source that streams. */
    @Test
    void shouldStopAtAChangeThatPostgresCannotSend() {
        assertThat(fault("XX000", "ERROR: invalid memory alloc request size 1073741824"))
                .isInstanceOf(SourceFault.Stop.class)
                .hasMessageContaining("larger than Postgres itself can send")
                .extracting(SourceFault::code)
                .isEqualTo("event_too_large");
        assertThat(fault("54000", "ERROR: string buffer exceeds maximum allowed length (1073741823 bytes)"))
                .isInstanceOf(SourceFault.Stop.class);
        assertThat(fault("22P05", "ERROR: character with byte sequence 0x81 in encoding \"WIN1252\" has no equivalent"))
                .isInstanceOf(SourceFault.Stop.class)
                .extracting(SourceFault::code)
                .isEqualTo("event_not_convertible");
        assertThat(fault("XX000", "ERROR: cache lookup failed")).isInstanceOf(SourceFault.Retry.class);
    }

    @Test
    void shouldNotTakeAViewsNameForTheReplicationPrivilege() {
        assertThat(fault("42501", "ERROR: permission denied for view pg_replication_slots")
                        .code())
                .isEqualTo("privilege_missing");
        assertThat(fault("42501", "ERROR: permission denied to use replication slots")
                        .code())
                .isEqualTo("replication_privilege_missing");
    }
}
