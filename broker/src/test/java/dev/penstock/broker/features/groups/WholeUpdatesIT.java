package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Transform;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the readers of a new source get of a large value that an update has left unchanged. */
@Tag("slow")
@OnSharedCluster
class WholeUpdatesIT {

    private final InProcessCluster cluster;
    private final PenstockClient client;

    WholeUpdatesIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.client();
    }

    private static GroupSpec group(String name) {
        return GroupSpec.named(name).ofTables(List.of("public.posts")).ofActions(List.of("update"));
    }

    private String next(String group) {
        Message message = await().atMost(TestCluster.TIMEOUT)
                .until(
                        () -> client.receive(group, ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(1)))
                                .messages(),
                        messages -> !messages.isEmpty())
                .getFirst();
        client.ack(group, List.of(message.receipt()));
        return message.event().json().toString();
    }

    @Test
    void shouldGiveTheValueToEachReaderOrElseADeadLetterToThoseThatCannotSayThatItIsMissing() throws Exception {
        cluster.postgres().execute("""
                create table posts (id int primary key, title text, doc jsonb); alter table posts alter doc set storage external;
                grant select on posts to %s; alter publication penstock add table posts""".formatted(TestCluster.ROLE));
        client.createGroup(group("filtered").matching("record.doc.account == 7 and record.doc.hidden == null"));
        client.createGroup(group("row").transformedBy(Transform.none().format("row")));
        client.createGroup(group("body").transformedBy(Transform.none().body("{'text': record.doc}")));
        client.createGroup(group("title").transformedBy(Transform.none().body("{'title': record.title}")));
        client.createGroup(group("schema").transformedBy(Transform.none().format("debezium-schema")));
        String text = "x".repeat(4_000);

        cluster.postgres()
                .execute(
                        "insert into posts values (1, 'a', '{\"account\":7,\"text\":\"" + text + "\"}')",
                        "update posts set title = 'b'");

        assertThat(List.of("filtered", "row", "body", "schema"))
                .allSatisfy(group -> assertThat(next(group)).contains(text));
        assertThat(next("title")).isEqualTo("{\"title\":\"b\"}");

        cluster.postgres().execute("update posts set title = 'c'; delete from posts");

        assertThat(next("title")).isEqualTo("{\"title\":\"c\"}");
        assertThat(next("schema")).doesNotContain("\"doc\"");
        for (String group : List.of("row", "body")) {
            await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
                assertThat(client.receive(group, ReceiveOptions.upTo(1)).messages())
                        .isEmpty();
                assertThat(client.deadLetters(group)
                                .list(null, 10, false)
                                .letters()
                                .toString())
                        .contains("could not read the unchanged value of 'doc'");
            });
        }
    }
}
