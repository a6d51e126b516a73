package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.features.resources.ResourceSchema;
import dev.penstock.client.PenstockException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The commands that keep the resources of a cluster in one file. */
public final class ResourceCommands {

    private ResourceCommands() {}

    @Command(
            name = "export",
            description = {
                "Prints the resources of the cluster as a file for apply.",
                "Each secret is a reference to an environment variable."
            },
            footer = {"", "Example: penstock export > resources.yaml"})
    public static final class Export extends ClientCommand implements Runnable {
        @Override
        public void run() {
            ObjectNode document =
                    ResourceYaml.withReferences(session.client().resources().export());
            session.out()
                    .println(
                            session.isJson()
                                    ? document.toString()
                                    : ResourceYaml.text(document).stripTrailing());
        }
    }

    /** A command that compares a file with the cluster. */
    abstract static class OfFile extends ClientCommand {
        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                required = true,
                description = "The resource file.")
        Path path = Path.of("");

        @Option(names = "--prune", description = "Delete the resources that the file does not have.")
        boolean prune;

        @Option(
                names = "--accept",
                paramLabel = "RISK",
                split = ",",
                description =
                        "Accept the new causes of a limitation that a changed resource has in its 'accept' already.")
        List<String> accept = new ArrayList<>();
    }

    @Command(
            name = "plan",
            description = "Shows what apply would change, and changes nothing.",
            footer = {"", "Example: penstock plan -f resources.yaml"})
    public static final class ShowPlan extends OfFile implements Callable<Integer> {
        @Option(names = "--detailed-exitcode", description = "Exit with 7 if there are changes.")
        private boolean detailed;

        @Override
        public Integer call() {
            ResourceFile file = ResourceFile.read(path, session.cli().environment());
            FilePlan plan = FilePlan.of(session, file, prune, accept);
            PrintWriter out = session.isJson() ? session.err() : session.out();
            OldValuesOption.show(out, plan.steps());
            OldValuesOption.requireOwner(plan.steps(), plan.refusal());
            if (!plan.steps().isEmpty()) {
                out.println("Apply asks before this step, and a script confirms it with --old-values.");
            }
            new PlanOutput(session, file).print(plan.response(), "planned");
            return detailed && !plan.response().path("changes").isEmpty() ? ExitCode.CHANGES : ExitCode.OK;
        }
    }

    @Command(
            name = "apply",
            description = "Gives the cluster the resources of a file.",
            footer = {"", "Example: penstock apply -f resources.yaml"})
    public static final class Apply extends OfFile implements Runnable {
        @Option(
                names = "--allow-replace",
                description =
                        "Allow changes for which a group is deleted and created again, so that it loses its position.")
        private boolean allowReplace;

        @Mixin
        private final OldValuesOption oldValues = new OldValuesOption();

        @Override
        public void run() {
            ResourceFile file = ResourceFile.read(path, session.cli().environment());
            FilePlan plan = FilePlan.of(session, file, prune, accept);
            try {
                apply(file, plan);
            } catch (PenstockException refusal) {
                if (!refusal.code().equals("RISK_NOT_ACCEPTED")) {
                    throw refusal;
                }
                // A plan cannot see what a consumer needs of a source or a table that the same file adds.
                FilePlan rest = restOf(file, refusal);
                if (rest.steps().isEmpty()) {
                    throw refusal;
                }
                session.err().println("A part of the file is applied, and the rest needs one more step.");
                apply(file, rest);
            }
        }

        private FilePlan restOf(ResourceFile file, PenstockException refusal) {
            try {
                FilePlan rest = FilePlan.of(session, file, prune, accept);
                return new FilePlan(rest.response(), rest.steps(), refusal.detail());
            } catch (CommandFailed otherProblems) {
                throw refusal;
            }
        }

        private void apply(ResourceFile file, FilePlan plan) {
            PlanOutput output = new PlanOutput(session, file);
            if (!allowReplace && plan.replaces()) {
                output.print(plan.response(), "planned");
                throw new CommandFailed(
                        ExitCode.CONFLICT,
                        "nothing was changed, because a replaced group would lose its position",
                        "give the changed group another name, or repeat this with --allow-replace");
            }
            if (!plan.steps().isEmpty()) {
                oldValues.take(session, plan.steps(), plan.refusal());
            }
            output.print(
                    session.client().resources().accepting(accept).apply(file.document(), prune, allowReplace),
                    "applied");
        }
    }

    @Command(
            name = "dev-resources",
            hidden = true,
            description = "Prints what penstock dev takes from a resource file, with its secrets.")
    public static final class ForDev extends ClientCommand implements Runnable {
        @Option(names = "--file", paramLabel = "FILE", required = true, description = "The resource file.")
        private Path path = Path.of("");

        @Override
        public void run() {
            session.out().println(LocalResources.read(path, session.cli().environment(), Map.of()));
        }
    }

    @Command(
            name = "schema",
            mixinStandardHelpOptions = true,
            description = "Prints the JSON Schema of a resource file, for editors.",
            footer = {"", "Example: penstock schema > resources.schema.json"})
    public static final class Schema implements Callable<Integer> {
        @Spec
        private @Nullable CommandSpec spec;

        @Override
        public Integer call() throws IOException {
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getOut()
                    .println(new ResourceSchema(ResourceFile.DEFINITIONS).json().toPrettyString());
            return ExitCode.OK;
        }
    }
}
