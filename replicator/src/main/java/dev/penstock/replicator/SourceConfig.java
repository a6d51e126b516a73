package dev.penstock.replicator;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.TablePattern;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Configuration of one source on a node.
 *
 * @param jdbcUrl {@code jdbc:postgresql://host:port/database?…}, without user and password
 * @param password read again for each connection, so that a rotated password takes effect
 * @param publication created from {@code tables} if it is missing at the first start
 * @param tables names and patterns of the tables that the source stores, from which a missing publication is created; empty for a whole publication that exists
 * @param clusterId part of application_name, with the term: only a higher term terminates a predecessor
 * @param adoptsSlot true if a new source may take over an unused slot of this name that it did not create
 * @param capture asked again for each use, because it learns the new names of tables
 */
public record SourceConfig(
        String name,
        String jdbcUrl,
        String user,
        Supplier<String> password,
        String slot,
        String publication,
        List<String> tables,
        String clusterId,
        String nodeId,

        Limits limits,
        boolean adoptsSlot,
        SettingValues options,
        Supplier<CaptureFilter> capture) {

    private static final int DEFAULT_PORT = 5432;
    private static final Pattern STANDBYS = Pattern.compile("[?&]targetServerType=(?!primary(&|$)|master(&|$))");
    private static final Pattern PLACE = Pattern.compile("(\\[[^]]*]|[^:,]+)(?::([0-9]{1,5}))?");

    /**
     * @param maxEventBytes size of one rendered event
     * @param targetBatchBytes size of the bodies at which a batch is proposed
     * @param maxBatchEvents number of events at which a batch is proposed
     * @param lingerMillis age of the first event at which a batch is proposed, unless more is pending or batches are paced;
     *     also the longest pause between these
     * @param maxOutstandingBytes limit of proposed batches that are not committed yet
     * @param walSenderTimeoutMillis set on the replication connection: time until a dead predecessor frees the slot
     * @param paced whether small batches pause, so that consumers are back in time for the next one
     */
    public record Limits(
            int maxEventBytes,
            int targetBatchBytes,
            int maxBatchEvents,
            long lingerMillis,
            int maxOutstandingBytes,
            long walSenderTimeoutMillis,
            boolean paced) {

        public static Limits defaults() {
            return new Limits(16 << 20, 512 << 10, 20_000, 10, 8 << 20, 15_000, true);
        }
    }

    public SourceConfig {
        tables = tables.stream().map(TablePattern::normalized).toList();
    }

    /** Makes a source that stores all that Postgres sends. */
    public SourceConfig(
            String name,
            String jdbcUrl,
            String user,
            Supplier<String> password,
            String slot,
            String publication,
            List<String> tables,
            String clusterId,
            String nodeId,
            Limits limits,
            boolean adoptsSlot,
            SettingValues options) {
        this(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options,
                () -> CaptureFilter.ALL);
    }

    public SourceConfig withCapture(Supplier<CaptureFilter> filter) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options,
                filter);
    }

    /** The same source, read from this server by this role. */
    public SourceConfig withAccount(String jdbcUrl, String user, Supplier<String> password) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options,
                capture);
    }

    /** The same source with this slot and this publication of these tables. */
    public SourceConfig withNames(String slot, String publication, List<String> tables) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options,
                capture);
    }

    /** The same source, read by this node of this cluster. */
    public SourceConfig withNode(String clusterId, String nodeId) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options,
                capture);
    }

    /** The same source, which may or may not adopt its slot. */
    public SourceConfig withAdoption(boolean adopts) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adopts,
                options,
                capture);
    }

    /** The same source with these settings changed. */
    public SourceConfig withOptions(SettingValues change) {
        return new SourceConfig(
                name,
                jdbcUrl,
                user,
                password,
                slot,
                publication,
                tables,
                clusterId,
                nodeId,
                limits,
                adoptsSlot,
                options.changedBy(change),
                capture);
    }

    public NumberForms numbers() {
        return NumberForms.of(options);
    }

    /** True if the source reads the large values that an update has left unchanged. */
    public boolean readsWholeRows() {
        return options.getOrDefault(CaptureSettings.WHOLE_ROWS);
    }

    /** Name of the database, as the URL spells it. */
    public String database() {
        return jdbcUrl.replaceFirst("^jdbc:postgresql://[^/]*/", "").replaceFirst("\\?.*", "");
    }

    /** True if the source may read a standby: by default only the primary counts. */
    public boolean readsStandbys() {
        return STANDBYS.matcher(jdbcUrl).find();
    }

    /** Unresolved addresses of the database's servers, in the order in which they are tried. */
    public List<InetSocketAddress> addresses() {
        String places = jdbcUrl.replaceFirst("^jdbc:postgresql://", "").replaceFirst("[/?].*", "");
        List<InetSocketAddress> addresses = new ArrayList<>();
        Matcher place = PLACE.matcher(places);
        while (place.find()) {
            int port = place.group(2) == null ? DEFAULT_PORT : Integer.parseInt(place.group(2));
            addresses.add(InetSocketAddress.createUnresolved(place.group(1).replaceAll("[\\[\\]]", ""), port));
        }
        return addresses;
    }

    /** Host of the database, or of its first server; an IPv6 address without brackets. */
    public String host() {
        return addresses().stream()
                .findFirst()
                .map(InetSocketAddress::getHostString)
                .orElse("");
    }
}
