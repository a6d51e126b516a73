package dev.penstock.storage.backup;

/**
 * The cluster that a backup is of.
 *
 * @param masterKeyFingerprint empty if the cluster has no master key
 * @param secretFingerprint of the secret by which its nodes know each other
 */
public record Origin(String cluster, String masterKeyFingerprint, String secretFingerprint) {}
