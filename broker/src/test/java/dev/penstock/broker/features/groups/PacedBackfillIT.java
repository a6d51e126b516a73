package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A paced backfill from a real Postgres. */
@Tag("slow")
@OnSharedCluster
class PacedBackfillIT {

    @Test
    void shouldLetAChangeAndAnotherBackfillPassWhileItWaitsForItsGroup(TestCluster cluster) throws Exception {
        PenstockClient client = cluster.client();
        cluster.postgres().execute("grant select on notes to public");
        client.createGroup(GroupSpec.named("early"));
        cluster.postgres().execute("insert into notes select n, 'old' from generate_series(1, 300) n");
        take(client, "early", 300);
        client.createGroup(
                GroupSpec.named("paced").ofTables(List.of("public.notes")).withExistingRowsPaced());
        client.createGroup(
                GroupSpec.named("other").ofTables(List.of("public.notes")).withExistingRowsExclusively());
        take(client, "other", 300);

        cluster.postgres().execute("delete from notes where id = 300");
        take(client, "other", 1);

        List<String> actions = take(client, "paced", 300);
        assertThat(actions.indexOf("delete")).isBetween(0, 10);
        assertThat(actions).filteredOn("read"::equals).hasSize(299);
    }

    private static List<String> take(PenstockClient client, String group, int count) {
        List<String> actions = new ArrayList<>();
        while (actions.size() < count) {
            List<Message> messages = client.receive(
                            group, ReceiveOptions.upTo(100).waiting(Duration.ofSeconds(20)))
                    .messages();
            assertThat(messages).isNotEmpty();
            messages.forEach(message -> actions.add(message.event().action()));
            client.ack(group, messages.stream().map(Message::receipt).toList());
        }
        return actions;
    }
}
