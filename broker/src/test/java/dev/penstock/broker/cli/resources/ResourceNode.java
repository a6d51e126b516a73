package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node in memory with the real types of sinks, and the commands of a user who keeps its resources in a file. */
final class ResourceNode implements AutoCloseable {

    final InMemoryGroups groups;
    final TestNode node;
    final Map<String, String> environment = new HashMap<>();
    final Path file;
    private final Path home;

    ResourceNode(Path home) throws IOException {
        this(home, new InMemoryGroups());
    }

    ResourceNode(Path home, InMemoryGroups groups) throws IOException {
        this.groups = groups;
        groups.sinkTypes = SinkTypes.ALL;
        groups.log
                .submit(List.of(new RetentionCommand.SetDefaultDiskShare(0, true)))
                .join();
        this.node = TestNode.start("n1", groups);
        // A response waits until the log of the keys has its index, and this node has the groups in another log.
        for (int i = 0; i < 200; i++) {
            node.keyLog
                    .submit(List.of(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL)))
                    .join();
        }
        this.home = home;
        this.file = home.resolve("resources.yaml");
        environment.put("PENSTOCK_URL", node.uri().toString());
        environment.put("PENSTOCK_TOKEN", "ADMIN." + TestNode.SECRET);
    }

    CliRun run(String... arguments) {
        return CliRun.of(new CliEnvironment(environment, home), arguments);
    }

    CliRun with(String text, String... arguments) throws IOException {
        Files.writeString(file, text);
        return run(Stream.concat(Stream.of(arguments), Stream.of("-f", file.toString()))
                .toArray(String[]::new));
    }

    String apply(String text, String... options) throws IOException {
        CliRun run =
                with(text, Stream.concat(Stream.of("apply"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.exitCode()).as("%s%s", run.err(), text).isZero();
        return run.out();
    }

    void assertUnchangedBy(String text) throws IOException {
        CliRun plan = with(text, "plan", "--prune", "--detailed-exitcode");
        assertThat(plan.exitCode()).as("%s%s%s", plan.out(), plan.err(), text).isZero();
    }

    int status(String method, String path, String authorization, String body) throws IOException {
        try (RawClient client = node.connect()) {
            return client.call(method, path, authorization, body).status();
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
