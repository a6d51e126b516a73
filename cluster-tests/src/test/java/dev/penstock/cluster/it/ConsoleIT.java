package dev.penstock.cluster.it;

import dev.penstock.testkit.Weight;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the checks and tests of the console, which are in {@code broker/src/test/console}. */
@Tag("browser")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class ConsoleIT {
    private static final Path PROJECT = Path.of("../broker");

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.runIn(PROJECT, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
    }

    @Test
    void shouldPassTheTypeCheckEslintAndItsUnitTests() throws Exception {
        NpmProject.runIn(PROJECT, "npm", "run", "check");
    }

    @Test
    void shouldWorkInChromium() throws Exception {
        // The snippets of the console run with the libraries of these projects.
        NpmProject.SQS_CLIENTS.install();
        NpmProject.PULSE_CLIENT.install();

        NpmProject.runIn(PROJECT, "npm", "test");
    }
}
