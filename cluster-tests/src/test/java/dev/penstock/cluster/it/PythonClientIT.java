package dev.penstock.cluster.it;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the client for Python that need no cluster. {@code ArchiveContentsIT} installs its wheel. */
@Tag("slow")
class PythonClientIT {

    @Test
    void shouldPassRuffAndMypy() throws Exception {
        PythonClient.lint(PythonClient.DIRECTORY);
    }

    @Test
    void shouldPassItsTests() throws Exception {
        PythonClient.assumeInstalled("openssl");

        try (Application tests =
                Application.start(PythonClient.DIRECTORY, Map.of(), PythonClient.command("-m", "unittest", "-v"))) {
            tests.awaitExit(0);
        }
    }

    @Test
    void shouldInstallFromAGitUrlWithoutAnIndex(@TempDir Path directory) throws Exception {
        PythonClient.assumeInstalled("git", "pip3");

        NpmProject.runIn(directory, "sh", "-euc", """
                export GIT_CONFIG_GLOBAL=/dev/null
                mkdir -p clone/client
                cp -R "$0" clone/client
                cp "$0/../../.gitignore" clone
                git -C clone init -q
                git -C clone add .
                git -C clone -c user.name=test -c user.email=test@example.com commit -qm client
                pip3 install --no-index --no-cache-dir --target site "git+file://$PWD/clone#subdirectory=client/python"
                rm -rf clone
                PYTHONPATH=site python3 -S -c 'from penstock import PenstockClient'
                test -f site/penstock/py.typed
                """, PythonClient.DIRECTORY.toString());
    }
}
