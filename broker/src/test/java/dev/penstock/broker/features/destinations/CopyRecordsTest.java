package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.sinks.types.SinkTypes;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CopyRecordsTest {

    @Test
    void shouldShowTheReportOfASinkWithoutACopyUntilItIsAccepted() throws IOException {
        InMemoryGroups groups = new InMemoryGroups();
        groups.sinkTypes = SinkTypes.ALL;
        try (TestNode node = TestNode.start("n1", groups);
                RawClient client = node.connect()) {
            client.call("POST", "/v1/sinks", TestNode.ADMIN, """
                    {"name":"s","type":"kafka","filter":{"tables":["*.*"]},"brokers":["127.0.0.1:1"]}""");
            SinkService service = new ServedSinks(groups.service, groups.log, Optional.empty(), SinkTypes.ALL).service;

            new ClusterTables(service, groups.state("s"), 1, Set.of()).reportStale("orders was truncated");

            assertThat(client.call("GET", "/v1/sinks/s", TestNode.ADMIN, "").text())
                    .contains("orders was truncated");
            assertThat(client.call("POST", "/v1/sinks/s/accept-gap", TestNode.ADMIN, "{}")
                            .status())
                    .isEqualTo(200);
            assertThat(client.call("GET", "/v1/sinks/s", TestNode.ADMIN, "").text())
                    .doesNotContain("orders was truncated");
        }
    }
}
