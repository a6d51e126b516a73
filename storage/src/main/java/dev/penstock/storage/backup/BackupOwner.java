package dev.penstock.storage.backup;

/**
 * Backups with the same owner follow each other, so a newer one may replace an older one.
 *
 * @param history as {@link BackupCatalog#historyOf} returns it
 */
public record BackupOwner(String cluster, String history) {}
