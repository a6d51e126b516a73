package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiveCommandTest {

    @Test
    void shouldReleaseUncountedWhatItCannotPrint(@TempDir Path home) throws IOException {
        InMemoryGroups groups = new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE);
        groups.insert(2);
        PrintWriter closed = new PrintWriter(new StringWriter());
        closed.close();
        try (TestNode node = TestNode.start("n1", groups)) {
            node.leader.leads("n1");
            var variables = Map.of("PENSTOCK_URL", node.uri().toString(), "PENSTOCK_TOKEN", "ADMIN." + TestNode.SECRET);

            int exitCode = PenstockCommand.execute(
                    new CliEnvironment(variables, home), closed, closed, "receive", "orders", "--ack");

            assertThat(exitCode).isZero();
            assertThat(groups.receive("orders", 10).deliveries())
                    .extracting(DeliveredMessage::deliveryCount)
                    .containsExactly(1, 1);
        }
    }
}
