package dev.penstock.cluster.console;

import org.junit.jupiter.api.Tag;

@Tag("browser")
class ConsoleSnippetsIT extends ConsoleSuite {
    @Override
    void installLibraries() throws Exception {
        installLibrariesOfSnippets();
    }
}
