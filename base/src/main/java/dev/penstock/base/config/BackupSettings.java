package dev.penstock.base.config;

import java.util.Optional;

/** The schedule of backups. */
public record BackupSettings(
        @ConfigKey(
                key = "target",
                doc = "A directory that all nodes share, or a bucket.",
                pattern = "/.*|" + S3Settings.TARGET,
                patternInWords = "an absolute path, or s3://bucket/prefix")
        String target,

        @ConfigKey(
                key = "interval",
                doc = "Time from one backup to the next.",
                fallback = "1h",
                atLeast = "1s",
                atMost = "30d")
        long intervalMillis,

        @ConfigKey(
                key = "keep",
                doc = "How many of this cluster's backups stay in the target. Early backups do not count.",
                fallback = "24",
                atLeast = "1",
                atMost = "1000")
        int keep,

        @ConfigKey(
                key = "rate",
                doc = "How much a backup reads per second at most.",
                fallback = BackupSettings.DEFAULT_RATE,
                atLeast = "1MiB",
                atMost = "64GiB")
        long rateBytes,

        @ConfigKey(
                key = "no_gap",
                doc = "Postgres [keeps the changes](../production/backup.md#lose-no-change) that no backup has yet.",
                fallback = "false")
        boolean noGap,

        @ConfigKey(
                key = "max_wal",
                doc = "About how much WAL a slot may retain because of `no_gap`.",
                fallback = "2GiB",
                atLeast = "16MiB",
                atMost = "16TiB")
        long maxWalBytes,

        @ConfigKey(
                key = "max_hold",
                doc = "How long a slot may stand still because of `no_gap`.",
                fallback = "12h",
                atLeast = "10s",
                atMost = "60d")
        long maxHoldMillis,

        @ConfigKey(key = "s3", doc = "How to reach the bucket.")
        Optional<S3Settings> s3) {

    /** On two busy cores this takes at most about a fifth from delivery. */
    public static final String DEFAULT_RATE = "8MiB";
}
