package dev.penstock.broker.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A test of commands that ask a cluster, which has fixed answers. */
public abstract class OnFakeApi {

    @TempDir
    protected Path home;

    protected final FakeApi api = new FakeApi();

    @AfterEach
    final void closeApi() {
        api.close();
    }

    protected final CliRun run(String... arguments) {
        return CliRun.asking(api, home, arguments);
    }
}
