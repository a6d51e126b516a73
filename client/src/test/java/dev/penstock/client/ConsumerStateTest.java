package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.client.ConsumerState.Phase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConsumerStateTest {

    private static final String GROUP = "{\"visibility_timeout\":\"30s\"}";
    private static final String UNKNOWN = "{\"code\":\"UNKNOWN_GROUP\"}";

    private final CountDownLatch idle = new CountDownLatch(1);
    private final FakeNode node = new FakeNode().otherwise(request -> {
        idle.countDown();
        return new FakeNode.Response(-1, "", List.of());
    });
    private final PenstockClient client = new PenstockClient(
            List.of(node.url()), "id.secret", ClientOptions.defaults().withRetryFor(Duration.ZERO));
    private final List<Phase> atFaults = new CopyOnWriteArrayList<>();
    private GroupConsumer consumer;

    @AfterEach
    void close() {
        consumer.close();
        node.close();
    }

    private void create(ConsumeOptions options) {
        consumer = client.consumer(
                "work",
                message -> {},
                options.onRetry(fault -> atFaults.add(consumer.state().phase())));
    }

    @Test
    void shouldTellAFaultAndNotWaitForMessagesToTellTheRecovery() throws Exception {
        node.responses(200, GROUP).responses(429, "{\"code\":\"BUSY\"}").responses(200, "{\"messages\":[]}");
        create(ConsumeOptions.defaults());
        assertThat(consumer.state().phase()).isEqualTo(Phase.STARTING);

        new Thread(consumer).start();
        idle.await();

        assertThat(atFaults).containsExactly(Phase.FAILING);
        assertThat(consumer.state().phase()).isEqualTo(Phase.RUNNING);
        assertThat(node.asked().stream().skip(1).map(receive -> receive.contains("\"20s\"")))
                .containsExactly(true, false, true);
        consumer.close();
        assertThat(consumer.state().phase()).isEqualTo(Phase.ENDED);
        assertThat(consumer.state().cause()).isEmpty();
    }

    @Test
    void shouldEndWithItsCauseIfTheGroupIsDeleted() {
        node.responses(200, GROUP).responses(404, UNKNOWN);
        create(ConsumeOptions.defaults());

        assertThatThrownBy(consumer::run)
                .hasMessageContaining("UNKNOWN_GROUP")
                .isSameAs(consumer.state().cause().orElseThrow());
        assertThat(consumer.state().phase()).isEqualTo(Phase.ENDED);
    }

    @Test
    void shouldAwaitADeletedGroupAndTakeItsNewSettings() throws Exception {
        node.responses(200, GROUP).responses(404, UNKNOWN).responses(404, UNKNOWN);
        node.responses(200, GROUP.replace("30s", "77s"));
        create(ConsumeOptions.defaults().awaitDeletedGroup(true));

        new Thread(consumer).start();
        idle.await();

        assertThat(atFaults).containsExactly(Phase.FAILING, Phase.FAILING);
        assertThat(consumer.state().phase()).isEqualTo(Phase.RUNNING);
        assertThat(node.asked()).last().asString().contains("/receive", "77s");
    }

    @Test
    void shouldEndBeforeItRunsOrReceivesIfTheCheckOfItsGroupThrows() {
        node.responses(200, GROUP);
        create(ConsumeOptions.defaults().onGroup(group -> {
            throw new IllegalStateException(
                    group.visibilityTimeout() + " " + consumer.state().phase());
        }));

        assertThatThrownBy(consumer::run).hasMessage("30s STARTING");

        assertThat(consumer.state().phase()).isEqualTo(Phase.ENDED);
        assertThat(node.asked()).hasSize(1);
    }

    @Test
    void shouldNotAwaitAGroupThatItHasNeverFound() throws Exception {
        node.responses(404, UNKNOWN);
        create(ConsumeOptions.defaults().awaitDeletedGroup(true));

        assertThatThrownBy(consumer::run).hasMessageContaining("UNKNOWN_GROUP");
        assertThat(consumer.awaitStart().phase()).isEqualTo(Phase.ENDED);
    }
}
