package dev.penstock.broker.cli.resources;

import dev.penstock.base.config.ConfigProblem;
import dev.penstock.base.config.YamlFile;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.protocols.sequin.importer.SequinImport;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Converts Sequin's configuration into a resource file. It needs no cluster. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        description = {
            "Converts a sequin.yaml into a resource file.",
            "Standard error lists what could not be converted."
        },
        footer = {"", "Example: penstock import sequin.yaml > resources.yaml"})
public final class ImportCommand implements Runnable {

    @Parameters(index = "0", paramLabel = "FILE", description = "Sequin's configuration.")
    private Path path = Path.of("");

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        CommandSpec command = Objects.requireNonNull(spec);
        YamlFile file = ResourceFile.yaml(path);
        SequinImport result =
                SequinImport.of(file.content(), CliEnvironment.of(command).environment());
        result.mistakes().forEach(mistake -> file.report(mistake.key(), mistake.message()));
        if (!file.problems().isEmpty()) {
            throw ResourceFile.refusal(path, file.problems());
        }
        PrintWriter out = command.commandLine().getOut();
        if (!result.resources().isEmpty()) {
            out.println(ResourceYaml.text(result.resources()).stripTrailing());
        }
        if (!result.drafts().isEmpty()) {
            out.println();
            out.println("# These would deliver what Sequin does not. Complete them, then move them up.");
            ResourceYaml.text(result.drafts()).lines().forEach(line -> out.println("# " + line));
        }
        result.notes().stream()
                .map(note -> file.locate(note.key(), note.message()))
                .sorted(Comparator.comparingInt(ConfigProblem::line))
                .forEach(note -> Failures.print(command.commandLine().getErr(), note.toString(), ""));
    }
}
