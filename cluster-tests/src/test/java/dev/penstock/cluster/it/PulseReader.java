package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A program with the unmodified client of Prisma Pulse, which prints the events that it reads. */
final class PulseReader implements AutoCloseable {
    final Application program;

    PulseReader(TestCluster cluster, int node, String token, String method, String options) throws IOException {
        this(cluster.urls().get(node), token, cluster.sourceUrl(), "read.mjs", method, options);
    }

    PulseReader(URI url, String token, String database, String... arguments) throws IOException {
        program = Application.start(
                NpmProject.PULSE_CLIENT.directory(),
                Map.of(
                        "PENSTOCK_URL",
                        url.toString(),
                        "PENSTOCK_TOKEN",
                        token,
                        "DATABASE_URL",
                        database,
                        "PUBLICATION",
                        TestCluster.PUBLICATION),
                Stream.concat(Stream.of("node"), Stream.of(arguments)).toArray(String[]::new));
    }

    List<String> awaitLines(int count) throws IOException {
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .until(() -> !program.process().isAlive() || lines().size() >= count);
        assertThat(lines()).hasSizeGreaterThanOrEqualTo(count);
        return lines();
    }

    List<String> lines() throws IOException {
        String text = program.printed();
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    @Override
    public void close() {
        program.close();
    }
}
