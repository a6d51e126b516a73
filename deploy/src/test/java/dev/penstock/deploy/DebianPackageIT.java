package dev.penstock.deploy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.testkit.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the Debian package, and installs it where the machine does not see it. */
@Tag("deploy")
class DebianPackageIT {
    @TempDir
    Path directory;

    @Test
    void shouldPassLintian() throws Exception {
        try (Shell shell = new Shell(directory)) {
            shell.assumeInstalled("lintian");

            shell.run("exec lintian --fail-on error,warning \"$DEPLOY\"/target/penstock_${VERSION}_*.deb");
        }
    }

    @Test
    void shouldInstallUpgradeAndPurge() throws Exception {
        runInOverlay("package-life.sh");
    }

    @Test
    void shouldRunTheCommandsOfTheRunbookWithoutSystemd() throws Exception {
        runInOverlay("runbook.sh");
    }

    private void runInOverlay(String script) throws Exception {
        try (Shell shell = new Shell(directory)) {
            shell.assumeInstalled("dpkg", "unshare");
            String isolated = "exec unshare --mount sh \"$DEPLOY/src/test/sh/in-overlay.sh\" ";
            assumeTrue(shell.succeeds(isolated + "true"), "needs root, to mount overlays");

            shell.run(isolated + "sh \"$DEPLOY/src/test/sh/" + script
                    + "\" \"$DEPLOY\"/target/penstock_${VERSION}_*.deb " + FreePorts.row(10));
        }
    }
}
