package dev.penstock.cluster.it;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The linters and type checkers of {@code examples}. Those of the compilers run when a cluster test builds an example. */
@Tag("slow")
class ExamplesIT {

    @Test
    void shouldPassRuffAndMypy() throws Exception {
        PythonClient.lint(ExamplesClusterIT.PYTHON);
        PythonClient.ruff(FrameworksIT.DJANGO);
        PythonClient.ruff(FrameworksIT.FLASK);
        PythonClient.ruff(FrameworksIT.CONTEXT);
    }

    @Test
    void shouldPassEslint() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_EXAMPLE.installWithClient();

        NpmProject.TYPESCRIPT_EXAMPLE.run("npm", "run", "lint");
    }
}
