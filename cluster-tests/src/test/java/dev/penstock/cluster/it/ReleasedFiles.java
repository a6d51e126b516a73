package dev.penstock.cluster.it;

import dev.penstock.local.process.FileTrees;
import dev.penstock.testkit.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** The manual and the examples of the newest release, which git writes below {@code target}. Thread-safe. */
final class ReleasedFiles {
    static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    private static final Pattern RELEASE = Pattern.compile("(?m)^## .*, commit (\\w+)$");
    private static final String EXTRACT = """
            paths=$(git ls-tree --name-only "$0" docs examples client/typescript/examples)
            git archive --output "$1/files.tar" "$0" $paths
            tar -x -f "$1/files.tar" -C "$1"
            """;

    private static @Nullable Path extracted;

    private ReleasedFiles() {}

    /** Returns the commit of the newest release, which is the first one in the changelog. */
    static String commit() throws IOException {
        return RELEASE.matcher(Files.readString(CHECKOUT.resolve("CHANGELOG.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Returns the root of the release's files, or nothing if the checkout lacks the commit. */
    static synchronized Optional<Path> root() throws IOException, InterruptedException {
        String commit = commit();
        if (extracted == null && hasCommit(commit)) {
            Path root = Path.of("target/released-files", commit).toAbsolutePath();
            FileTrees.delete(Files.createDirectories(root));
            NpmProject.runIn(
                    CHECKOUT,
                    "sh",
                    "-euc",
                    EXTRACT,
                    commit,
                    Files.createDirectories(root).toString());
            extracted = root;
        }
        return Optional.ofNullable(extracted);
    }

    /** Skips the test if the checkout lacks the commit. */
    static void assumePresent() throws IOException, InterruptedException {
        Assumptions.assumeTrue(root().isPresent(), RunReport.MISSING_RELEASE + commit());
    }

    /** Git ends with 1 if it lacks the commit. If it cannot read the repository, the extraction fails with the reason. */
    private static boolean hasCommit(String commit) throws IOException, InterruptedException {
        ProcessBuilder git = new ProcessBuilder("git", "rev-parse", "--quiet", "--verify", commit + "^{commit}")
                .directory(CHECKOUT.toFile());
        return Files.exists(CHECKOUT.resolve(".git")) && git.start().waitFor() != 1;
    }
}
