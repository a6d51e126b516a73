package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.testkit.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** Only a missing commit lets a test of an upgrade skip itself. */
@Tag("slow")
class PreviousReleaseIT {
    @TempDir
    Path checkout;

    @ParameterizedTest
    @ValueSource(strings = {"touch pom.xml", "git init"})
    void shouldSkipInATreeWithoutTheCommit(String preparation) throws Exception {
        run(preparation);

        assertThatThrownBy(() -> PreviousRelease.of(checkout, "0070a35a"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining(RunReport.MISSING_RELEASE + "0070a35a");
    }

    @Test
    void shouldFailIfGitCannotReadTheRepository() throws Exception {
        Files.writeString(checkout.resolve(".git"), "damaged");

        assertThatThrownBy(() -> PreviousRelease.of(checkout, "0070a35a")).isInstanceOf(IOException.class);
    }

    @Test
    void shouldFailAndCacheNothingIfTheBuildFails() throws Exception {
        run("git init; echo damaged > pom.xml; git add pom.xml");
        run("git -c user.name=test -c user.email=test@example.com commit --no-gpg-sign -m release");

        assertThatThrownBy(() -> PreviousRelease.of(checkout, "HEAD"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Non-parseable POM");
        assertThat(checkout.resolve("target/releases")).isEmptyDirectory();
    }

    private void run(String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(checkout.toFile());
        // In a hook of Git these variables name the developer's own repository.
        shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        assertThat(shell.start().waitFor()).as(script).isZero();
    }
}
