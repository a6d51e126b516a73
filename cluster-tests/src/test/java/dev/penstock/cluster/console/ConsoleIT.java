package dev.penstock.cluster.console;

import dev.penstock.cluster.it.NpmProject;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks of the console that need no node. */
@Tag("browser")
class ConsoleIT {

    @Test
    void shouldPassTheTypeCheckEslintAndItsUnitTests() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.CONSOLE.install();

        NpmProject.CONSOLE.run("npm", "run", "check");
    }
}
