package dev.penstock.broker.cli.dev;

import dev.penstock.local.NodeEnvironment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the command line asks of {@code penstock dev}.
 *
 * @param postgres empty = embedded
 * @param tables empty = all that can be published
 * @param dataDir is kept; empty = a scratch directory, removed at the end
 * @param httpPort 0 = any free one, also for Raft
 * @param postgresPort 0 = any free one
 * @param destinations the address for each webhook and sink of the file that is to run, by its name
 */
public record DevOptions(
        Optional<DatabaseLogin> postgres,
        NodeEnvironment environment,
        List<String> tables,
        Map<String, Object> sourceSettings,
        Optional<Path> dataDir,
        int httpPort,
        int postgresPort,
        Optional<Path> envFile,
        Optional<Path> resourceFile,
        Map<String, String> destinations,
        boolean isThrowaway) {}
