package dev.penstock.replicator.postgres.connection;

import dev.penstock.replicator.feed.CaptureFilter;
import java.util.function.Supplier;

/**
 * Connection settings of one source.
 *
 * @param jdbcUrl URL without user and password
 * @param password read again for each connection
 * @param applicationName application_name of the replication connection, which identifies the slot's reader
 * @param walSenderTimeoutMillis time after which the server gives up the reader and frees the slot
 * @param serverType driver's name for acceptable hosts of the URL, unless the URL has one
 */
public record PgSettings(
        String jdbcUrl,
        String user,
        Supplier<String> password,
        String applicationName,
        String slot,
        String publication,
        long walSenderTimeoutMillis,
        String serverType,
        Supplier<CaptureFilter> capture) {

    /** Settings for the primary: only the primary proves what the slot has. */
    public PgSettings(
            String jdbcUrl,
            String user,
            Supplier<String> password,
            String applicationName,
            String slot,
            String publication,
            long walSenderTimeoutMillis) {
        this(
                jdbcUrl,
                user,
                password,
                applicationName,
                slot,
                publication,
                walSenderTimeoutMillis,
                "primary",
                () -> CaptureFilter.ALL);
    }

    public PgSettings capturing(Supplier<CaptureFilter> filter) {
        return new PgSettings(
                jdbcUrl,
                user,
                password,
                applicationName,
                slot,
                publication,
                walSenderTimeoutMillis,
                serverType,
                filter);
    }

    /** First host of the URL. */
    public String host() {
        return jdbcUrl.replaceFirst("^jdbc:postgresql://", "").replaceFirst("[:,/?].*", "");
    }

    /** Settings that accept a standby if there is no primary. */
    public PgSettings forInspection() {
        return new PgSettings(
                jdbcUrl,
                user,
                password,
                applicationName,
                slot,
                publication,
                walSenderTimeoutMillis,
                "preferPrimary",
                capture);
    }
}
