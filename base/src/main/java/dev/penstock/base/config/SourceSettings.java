package dev.penstock.base.config;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/**
 * Settings of the Postgres database to read. The same on all nodes, because the leader connects to it.
 *
 * @param tables the tables that the source stores, and from which a missing publication is created
 * @param capture the keys that {@code CaptureSettings} defines
 */
public record SourceSettings(
        @ConfigKey(
                key = "name",
                doc = "Name of the source and its stream.",
                fallback = "main",
                pattern = "[A-Za-z0-9_-]{1,75}",
                patternInWords = "1 to 75 letters, digits, hyphens or underscores",
                change = ConfigKey.Change.NEVER)
        String name,

        @ConfigKey(
                key = "url",
                doc = "`postgresql://user@host:port/database`, without the password; several hosts as `a,b:5433`."
                        + " Parameters: sslmode, sslrootcert, sslcert, sslkey, sslNegotiation, channelBinding, gssEncMode,"
                        + " connectTimeout, targetServerType. See [TLS](../get-started/postgres.md#tls).")
        DatabaseUrl url,

        @ConfigKey(key = "password", doc = "If Postgres wants one.", change = ConfigKey.Change.RECONNECT)
        Optional<Secret> password,

        @ConfigKey(
                key = "slot",
                doc =
                        "Replication slot, created or [adopted](../get-started/postgres.md#adopt-a-slot) at the first start. Each cluster needs"
                                + " its own.",
                fallback = SourceSettings.DEFAULT_SLOT,
                pattern = SourceSettings.SLOT,
                patternInWords = SourceSettings.SLOT_IN_WORDS,
                change = ConfigKey.Change.NEVER)
        String slot,

        @ConfigKey(
                key = "publication",
                doc = "Created from `source.tables` if it does not exist at the first start.",
                fallback = "penstock",
                pattern = SourceSettings.PUBLICATION,
                patternInWords = SourceSettings.PUBLICATION_IN_WORDS,
                change = ConfigKey.Change.NEVER)
        String publication,

        @ConfigKey(
                key = "tables",
                doc =
                        "The tables or patterns that the source stores, by default its whole publication. A missing publication is created from them."
                                + " The source also stores the tables of `sources add-table`, and one from before 0.9.0 its whole publication, until you run `sources forget`.",
                pattern = SourceSettings.TABLE,
                patternInWords = SourceSettings.TABLE_IN_WORDS)
        List<String> tables,

        @ConfigKey(
                key = "wal_sender_timeout",
                doc = "How soon Postgres frees the slot after the leader disappears.",
                fallback = "15s",
                atLeast = "2s",
                atMost = "5m",
                change = ConfigKey.Change.RESTART)
        long walSenderTimeoutMillis,

        @ConfigKey(
                key = "adopt_slot",
                doc = "Whether a new source takes over an unused slot that exists. By default it does, unless the slot"
                        + " is `penstock`, which may belong to another cluster.",
                change = ConfigKey.Change.RESTART)
        Optional<Boolean> adoptSlot,

        SettingValues capture) {

    public static final String DEFAULT_SLOT = "penstock";
    public static final String SLOT = "[a-z0-9_]{1,63}";
    public static final String SLOT_IN_WORDS = "1 to 63 lower-case letters, digits or underscores";
    public static final String PUBLICATION = "[\\p{L}\\p{N}_. -]{1,63}";
    public static final String PUBLICATION_IN_WORDS = "1 to 63 letters, digits, spaces, or _ - .";
    private static final String PLAIN = "[^\".\\p{Cntrl}][^.\\p{Cntrl}]{0,62}";
    /** The first dot ends the schema, so {@link TableName#text} writes a table with a dot without quotes. */
    private static final String PLAIN_TABLE = "[^\"\\p{Cntrl}][^\\p{Cntrl}]{0,62}";

    private static final String QUOTED = "\"(?:[^\"\\x00]|\"\"){1,63}\"";
    /** Syntax of {@link TableName}, with wildcards. */
    public static final String TABLE = "(?:" + PLAIN + "|" + QUOTED + ")\\.(?:" + PLAIN_TABLE + "|" + QUOTED + ")";

    public static final String TABLE_IN_WORDS = TableName.RULE + "; or a pattern, such as public.*";

    public SourceSettings {
        tables = List.copyOf(tables);
    }

    /** True if the source may take over a slot that it did not create. */
    public boolean adoptsSlot() {
        return adoptSlot.orElse(!slot.equals(DEFAULT_SLOT));
    }
}
