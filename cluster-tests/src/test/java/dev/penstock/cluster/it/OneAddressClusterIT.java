package dev.penstock.cluster.it;

import dev.penstock.client.GroupSpec;
import dev.penstock.local.process.Balancer;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quickstart's programs, as they stand there, behind the demo's load balancer. */
@OnSharedCluster(SampleTables.class)
@Tag("slow")
class OneAddressClusterIT {

    private static final List<String> LANGUAGES = List.of("python", "js", "java");

    @TempDir
    Path directory;

    private final List<Application> programs = new ArrayList<>();
    private int rows;

    @AfterEach
    void stopPrograms() {
        programs.forEach(Application::close);
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    void shouldKeepTheSdksRunningWhileEachNodeIsKilledInTurn(InProcessCluster cluster) throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.SQS_CLIENTS.install();
        try (Balancer balancer = Balancer.before(cluster.urls())) {
            for (String language : LANGUAGES) {
                programs.add(start(cluster, balancer, language));
            }
            writeUntilAllGoOn(cluster);

            for (int node = 0; node < cluster.urls().size(); node++) {
                write(cluster, 100);
                cluster.crash(node);
                writeUntilAllGoOn(cluster);
                cluster.start(node);
                cluster.awaitReady();
            }

            for (Application program : programs) {
                program.runUntil(() -> Pattern.compile("turn \\d+\\.")
                                .matcher(program.printed())
                                .results()
                                .map(MatchResult::group)
                                .distinct()
                                .count()
                        == rows);
            }
        }
    }

    private Application start(TestCluster cluster, Balancer balancer, String language) throws IOException {
        String group = "sdk-" + language;
        cluster.client().createGroup(GroupSpec.named(group).on(cluster.stream()));
        Map<String, String> variables = Application.variables(cluster, "consume:" + group);
        variables.putAll(Map.of(
                "AWS_ENDPOINT_URL_SQS",
                balancer.uri().toString(),
                "AWS_REGION",
                "us-east-1",
                "AWS_DEFAULT_REGION",
                "us-east-1"));
        String code = FirstConsumerClusterIT.code(language).replace("my-service", group);
        return switch (language) {
            case "python" -> Application.start(directory, variables, "python3", "-c", code);
            case "js" ->
                Application.start(
                        NpmProject.SQS_CLIENTS.directory(), variables, "node", "--input-type=module", "-e", code);
            default ->
                Application.start(
                        directory,
                        variables,
                        Application.JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Files.writeString(directory.resolve("Consumer.java"), code)
                                .toString());
        };
    }

    private void writeUntilAllGoOn(TestCluster cluster) throws Exception {
        String next = "turn " + (rows + 1) + ".";
        for (Application program : programs) {
            program.runUntil(() -> {
                write(cluster, 1);
                return program.printed().contains(next);
            });
        }
    }

    private void write(TestCluster cluster, int count) throws SQLException {
        cluster.postgres()
                .execute(
                        "insert into orders (status, note) select 'new', 'turn ' || n || '.' from generate_series(%d, %d) n"
                                .formatted(rows + 1, rows + count));
        rows += count;
    }
}
