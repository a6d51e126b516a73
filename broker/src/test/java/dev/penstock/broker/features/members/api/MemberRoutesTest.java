package dev.penstock.broker.features.members.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.members.MemberControl;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.RawClient.RawResponse;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberRoutesTest {

    @Test
    void shouldReplaceANodeInItsPlaceByDefaultAndReportARunningChange() throws IOException {
        try (TestNode node = TestNode.start();
                RawClient client = node.connect()) {
            node.memberControl.changing = true;

            RawResponse running = client.call("POST", "/v1/cluster/nodes/n2/replace", TestNode.ADMIN, "");
            RawResponse mistyped =
                    client.call("POST", "/v1/cluster/nodes/n2/replace", TestNode.ADMIN, "{\"with\":\"n4\"}");

            assertThat(running.status()).isEqualTo(202);
            assertThat(running.text()).contains("\"state\":\"running\"");
            assertThat(mistyped.status()).isEqualTo(400);
            assertThat(node.memberControl.asked)
                    .containsExactly(new MemberControl.Replace("n2", "n2", Optional.empty()));
        }
    }
}
