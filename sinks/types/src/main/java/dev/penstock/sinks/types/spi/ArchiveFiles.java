package dev.penstock.sinks.types.spi;

import dev.penstock.storage.backup.BackupTarget;
import java.util.function.Supplier;

/**
 * Where an archive's files go, and when each is closed.
 *
 * @param target opens the directory or the bucket. It may block, and throws if there are no credentials.
 * @param bytes the size of the compressed events
 * @param ageMillis the time since the first event was stored
 */
public record ArchiveFiles(Supplier<BackupTarget> target, long bytes, long ageMillis) {}
