package dev.penstock.cluster.it;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks of the client for TypeScript itself: its types, its style and its tests. */
@Tag("slow")
class TypeScriptClientIT {

    /** Also compiles it, with all checks on. */
    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
    }

    @Test
    void shouldPassEslint() throws Exception {
        NpmProject.TYPESCRIPT_CLIENT.run("npm", "run", "lint");
    }

    @Test
    void shouldPassItsTests() throws Exception {
        NpmProject.TYPESCRIPT_CLIENT.run("npm", "test", "--ignore-scripts");
    }
}
