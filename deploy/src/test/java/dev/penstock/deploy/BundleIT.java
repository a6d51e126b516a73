package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bundle.sh} on a small archive with bsdtar, which is the tar of macOS. {@link FirstHourIT} bundles the real archive. */
@Tag("slow")
class BundleIT {
    @Test
    void shouldGiveAllFilesToRootWithTheTarOfMacOs(@TempDir Path directory) throws Exception {
        try (Shell shell = new Shell(directory)) {
            shell.assumeInstalled("bsdtar");
            shell.run("""
                    mkdir bin small
                    ln -s "$(command -v bsdtar)" bin/tar
                    echo '#!/bin/sh' > small/penstock
                    chmod +x small/penstock
                    bsdtar -c -z -f small.tar.gz --uid 501 --gid 20 --numeric-owner small
                    """);

            shell.run("PATH=$PWD/bin:$PATH sh \"$DEPLOY/bundle.sh\" small.tar.gz");

            assertThat(shell.run("bsdtar -t -v -f small-jre.tar.gz").lines())
                    .anyMatch(line -> line.endsWith("small/runtime/bin/java"))
                    .allMatch(line -> line.matches("\\S+ +\\d+ +0 +0 .*"));
        }
    }
}
