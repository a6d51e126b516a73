package dev.penstock.broker.engine.sinks.archive;

import dev.penstock.sinks.types.spi.ArchiveFiles;
import dev.penstock.storage.archive.Scratch;

/**
 * Says how a sink writes its archive.
 *
 * @param place a digest of the settings that name the target
 */
public record Archiving(ArchiveFiles files, long place, Scratch scratch) {}
