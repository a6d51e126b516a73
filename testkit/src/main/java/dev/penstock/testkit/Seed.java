package dev.penstock.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The seed of random tests. It follows from the commit, so one commit always gets the same input, and each commit gets new input. The
 * property {@code penstock.seed} or the variable {@code PENSTOCK_SEED} chooses another one.
 */
public final class Seed {
    public static final long VALUE = Optional.ofNullable(System.getProperty("penstock.seed"))
            .or(() -> Optional.ofNullable(System.getenv("PENSTOCK_SEED")))
            .map(Long::valueOf)
            .orElseGet(Seed::ofCommit);

    private Seed() {}

    /** Sources without a repository have the seed 0. */
    private static long ofCommit() {
        try {
            Process git = new ProcessBuilder("git", "rev-parse", "HEAD").start();
            String commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return commit.matches("[0-9a-f]{40,}") ? Long.parseLong(commit.substring(0, 8), 16) : 0;
        } catch (IOException noGit) {
            return 0;
        }
    }
}
