package dev.penstock.base.config;

import java.util.Optional;

/**
 * Settings of the cluster, the same on all its nodes.
 *
 * @param secret authenticates nodes and receipts
 * @param masterKey encrypts stored secrets
 */
public record ClusterSettings(
        @ConfigKey(
                key = "id",
                doc = "A node refuses the data directory of another cluster.",
                pattern = "[A-Za-z0-9][A-Za-z0-9-]{0,62}",
                patternInWords = "1 to 63 letters, digits or hyphens",
                change = ConfigKey.Change.NEVER)
        String id,

        @ConfigKey(
                key = "secret",
                doc = "Authenticates nodes and receipts. At least 32 characters.",
                inlineSecret = true)
        Secret secret,

        @ConfigKey(
                key = "master_key",
                doc =
                        "[Encrypts stored secrets](../production/security.md#master-key). At least 32 characters. Without it there are only the keys of this file.",
                inlineSecret = true)
        Optional<Secret> masterKey,

        @ConfigKey(
                key = "finalize_upgrade_after",
                doc =
                        "Time without a restart of a node after which an [upgrade](../production/upgrade.md#upgrade-the-cluster) is finalized. The default spans a weekend; `3650d` leaves it to you.",
                fallback = "3d",
                atLeast = "0s",
                atMost = "3650d")
        long finalizeUpgradeMillis,

        @ConfigKey(
                key = "disk_share",
                doc =
                        "The [disk share](../production/retention.md#the-disk-share) that new streams get, in percent; with 0 they keep"
                                + " everything. `penstock init` writes 70.",
                fallback = "0",
                atLeast = "0",
                atMost = "90")
        int diskSharePercent) {}
