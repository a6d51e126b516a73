package dev.penstock.cluster.console;

import dev.penstock.cluster.it.NpmProject;
import dev.penstock.testkit.Weight;
import java.util.Locale;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Runs one suite of the console in Chromium. The name of the subclass says which: {@code ConsoleFormsIT} runs {@code forms.test.js}.
 * Because of its weight, no other browser runs beside it.
 */
@Weight(Weight.Kind.BUSY_PROCESSES)
abstract class ConsoleSuite {
    static final String DIRECTORY = "src/test/console/browser/";

    static String fileOf(Class<?> suite) {
        return suite.getSimpleName().replaceAll("^Console|IT$", "").toLowerCase(Locale.ROOT) + ".test.js";
    }

    @Test
    void shouldWorkInChromium() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.CONSOLE.install();
        installLibraries();

        NpmProject.CONSOLE.run("node", "--test", "--test-reporter=spec", DIRECTORY + fileOf(getClass()));
    }

    /** Installs what the suite needs beside the console's own packages. */
    void installLibraries() throws Exception {}

    /** The programs that the console offers run with the libraries of these projects. */
    static void installLibrariesOfSnippets() throws Exception {
        NpmProject.SQS_CLIENTS.install();
        NpmProject.PULSE_CLIENT.install();
    }
}
