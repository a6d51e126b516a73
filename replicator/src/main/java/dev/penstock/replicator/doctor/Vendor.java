package dev.penstock.replicator.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Provider of the server, with its names for settings and privileges. */
public enum Vendor {
    SELF_HOSTED("Postgres", "run this, then restart Postgres", ""),
    NEON(
            "Neon",
            "in the console: Settings, Logical replication, Enable; this cannot be undone and restarts all computes",
            "have Neon's support set"),
    RDS(
            "Amazon RDS",
            "set rds.logical_replication = 1 in the instance's parameter group, then reboot the instance",
            "in the instance's parameter group set"),
    AURORA(
            "Amazon Aurora",
            "set rds.logical_replication = 1 in the cluster's parameter group, then reboot the writer",
            "in the cluster's parameter group set"),
    CLOUD_SQL(
            "Cloud SQL",
            "set the flag cloudsql.logical_decoding = on, then restart the instance",
            "among the instance's flags set"),
    AZURE(
            "Azure Flexible Server",
            "set the server parameter wal_level = LOGICAL, then restart the server",
            "among the server parameters set"),
    SUPABASE(
            "Supabase",
            "wal_level is logical on Supabase by default: ask its support why it is not here",
            "with 'supabase postgres-config update --config', or by its support, set");

    private static final String ALTER_SYSTEM = "ALTER SYSTEM SET ";

    private final String title;
    private final String walLevel;
    private final String settings;

    /** @param settings place of the server's settings; empty where ALTER SYSTEM is allowed */
    Vendor(String title, String walLevel, String settings) {
        this.title = title;
        this.walLevel = walLevel;
        this.settings = settings;
    }

    /** Provider by the host name alone. */
    public static Vendor ofHost(String host) {
        return of(host, Set.of(), false);
    }

    /**
     * @param roles names of the server's roles
     * @param aurora true if the server has Aurora's own functions
     */
    public static Vendor of(String host, Set<String> roles, boolean aurora) {
        String name = host.toLowerCase(Locale.ROOT);
        if (name.endsWith(".neon.tech") || roles.contains("neon_superuser")) {
            return NEON;
        }
        if (aurora) {
            return AURORA;
        }
        if (name.endsWith(".rds.amazonaws.com") || roles.contains("rds_superuser")) {
            return RDS;
        }
        if (name.endsWith(".postgres.database.azure.com") || roles.contains("azure_pg_admin")) {
            return AZURE;
        }
        if (roles.contains("cloudsqlsuperuser")) {
            return CLOUD_SQL;
        }
        if (name.endsWith(".supabase.co") || name.endsWith(".supabase.com") || roles.contains("supabase_admin")) {
            return SUPABASE;
        }
        return SELF_HOSTED;
    }

    public String title() {
        return title;
    }

    /** Page of the documentation about this provider. */
    public String page() {
        return this == SELF_HOSTED ? "docs/get-started/postgres.md" : "docs/get-started/hosted.md";
    }

    /** Limitations of the provider, in a sentence each. */
    public List<String> notes() {
        return switch (this) {
            case SELF_HOSTED -> List.of();
            case NEON ->
                List.of(
                        "Enabling logical replication is irreversible and restarts all computes of the project.",
                        "Only the direct endpoint replicates: the host without -pooler.",
                        "A slot that nobody reads for about 40 hours is removed, and restoring a branch removes all slots.",
                        "While Penstock is connected the compute does not scale to zero.");
            case RDS ->
                List.of(
                        "Connect to the instance itself: RDS Proxy does not pass replication on.",
                        "A Multi-AZ instance keeps its slots over a fail-over; a Multi-AZ cluster copies them"
                                + " asynchronously.");
            case AURORA -> List.of("Only the writer endpoint replicates: slots cannot be used on a reader.");
            case CLOUD_SQL -> List.of("A highly available instance keeps its slots, because they are on its disk.");
            case AZURE ->
                List.of("Before Postgres 17 a slot survives a fail-over only with the extension PG Failover Slots.");
            case SUPABASE ->
                List.of(
                        "Only the direct connection replicates, not Supavisor; it has IPv6 only unless you have the IPv4"
                                + " add-on.",
                        "Look at max_slot_wal_keep_size: a slot that falls further behind is lost.");
        };
    }

    /** Fix as the provider's customers can apply it: hosted servers do not allow ALTER SYSTEM. */
    Fix possible(Fix fix) {
        if (settings.isEmpty() || fix.sql().stream().noneMatch(sql -> sql.startsWith(ALTER_SYSTEM))) {
            return fix;
        }
        String values = fix.sql().stream()
                .filter(sql -> sql.startsWith(ALTER_SYSTEM))
                .map(sql -> sql.substring(ALTER_SYSTEM.length()))
                .collect(Collectors.joining(", "));
        List<String> rest = fix.sql().stream()
                .filter(sql -> !sql.startsWith(ALTER_SYSTEM) && !sql.equals(Fix.RELOAD))
                .toList();
        return new Fix((fix.text().isEmpty() ? "" : fix.text() + ": ") + settings + " " + values, rest, fix.safe());
    }

    Fix walLevel() {
        return this == SELF_HOSTED
                ? Fix.onRequest(walLevel, List.of(ALTER_SYSTEM + "wal_level = logical"))
                : Fix.byHand(walLevel);
    }

    /** Steps to a logical wal_level. */
    public String walLevelSteps() {
        return this == SELF_HOSTED ? ALTER_SYSTEM + "wal_level = logical, then restart Postgres" : walLevel;
    }

    /** Fix that grants replication; the provider's administrator has to run it. */
    Fix replication(String role) {
        return Fix.safe(replicationSql(role));
    }

    /** Statement that grants replication. */
    public String replicationSql(String role) {
        return switch (this) {
            case RDS, AURORA -> "GRANT rds_replication TO " + SqlText.identifier(role);
            default -> "ALTER ROLE " + SqlText.identifier(role) + " REPLICATION";
        };
    }
}
