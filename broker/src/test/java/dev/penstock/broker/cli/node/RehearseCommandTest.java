package dev.penstock.broker.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.config.Address;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.raft.disk.DataDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class RehearseCommandTest {

    @TempDir
    private Path directory;

    private final Map<String, Integer> exitCodes = new TreeMap<>();

    private int run(CliEnvironment cli, String... arguments) {
        int exitCode = CliRun.of(cli, arguments).exitCode();
        exitCodes.put(String.join(" ", arguments), exitCode);
        return exitCode;
    }

    /** Their output goes nowhere, so nothing else would show that an option has changed. */
    @Test
    @Timeout(120)
    void shouldRunCommandsOverTls() throws Exception {
        assertThat(new RehearseCommand(this::run).rehearse(RehearseCommand.freePorts(new Random()), directory))
                .isTrue();

        // A follower of a new cluster may not be in step yet.
        assertThat(exitCodes.remove("status")).isIn(ExitCode.OK, ExitCode.FAILURE);
        assertThat(exitCodes)
                .containsKey("groups list")
                .allSatisfy(
                        (command, exitCode) -> assertThat(exitCode).as(command).isZero());
    }

    /** The other nodes would wait for that one for ever, and each launcher for them. They release their files, too. */
    @RepeatedTest(3) // the first nodes of a JVM open too slowly to leave anything open
    @Timeout(50)
    void shouldNotWaitForANodeWhosePortIsTaken() throws Exception {
        RehearseCommand command = new RehearseCommand(this::run);
        List<Address> ports = RehearseCommand.freePorts(new Random());
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress(ports.get(2).host(), ports.get(2).port()));

            assertThat(command.rehearse(ports, directory)).isFalse();
        }

        for (Path node : nodesIn(directory)) {
            DataDirectory.open(node.resolve("data")).close();
        }
    }

    /** The load ends only when its consumers have had the messages. */
    @Test
    @Timeout(120)
    void shouldDeliverMessagesWithoutAPostgres() throws Exception {
        RehearseCommand command = CommandLine.populateCommand(new RehearseCommand(this::run), "--messages", "300");

        assertThat(command.rehearse(RehearseCommand.freePorts(new Random()), directory))
                .isTrue();
    }

    @Test
    void shouldGiveEachNodeItsOwnPortIfTheSameNumberIsDrawn() {
        assertThat(RehearseCommand.freePorts(() -> 0)).hasSize(3).doesNotHaveDuplicates();
    }

    private static List<Path> nodesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isDirectory).toList();
        }
    }
}
