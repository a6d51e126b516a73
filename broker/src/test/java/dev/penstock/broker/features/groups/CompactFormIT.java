package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.StartAt;
import dev.penstock.client.Transform;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the Java consumer makes of compact responses with the events of ordinary ones. */
@Tag("slow")
@OnSharedCluster
class CompactFormIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String KEY = InProcessCluster.TOKEN;

    private static final String TRANSACTION = """
            begin;
            insert into one select g, 'secret', g / 4.0, repeat('x', 3000) from generate_series(1, 12) g;
            insert into two select id, pw, n, null, case when id % 5 = 0 then '[2:2]={1}'::int[] end from one;
            select pg_logical_emit_message(true, 'penstock:context', '{"user":"ann"}');
            update one set n = n + 1 where id < 6;
            select pg_logical_emit_message(true, 'penstock:context', '{"user":"bob"}');
            update one set n = 0 where id > 6;
            update two set id = -id;
            select pg_logical_emit_message(true, 'note', 'text ' || g) from generate_series(1, 3) g;
            delete from two;
            truncate one, two;
            commit""";

    private static InProcessCluster cluster;
    private static PenstockClient client;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        client = cluster.client(cluster.leader());
        client.createGroup(GroupSpec.named("marker").matching("false"));
        cluster.postgres()
                .execute(
                        "create table one (id int primary key, pw text, n float8, body text)",
                        "create table two (like one, list int[])",
                        "alter table one alter body set storage external",
                        "alter table two replica identity full",
                        "alter publication penstock add table one, two");
        cluster.postgres().execute(Stream.generate(() -> TRANSACTION).limit(40).toArray(String[]::new));
        client.waitFor("marker", TIMEOUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"whole", "hiding", "filtered", "failing"})
    void shouldGiveTheSameMessagesAndAcknowledgeThemAll(String kind) {
        // given
        create(kind + "_plain", kind);
        create(kind, kind);
        List<Message> expected = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> {
            ReceiveOptions all = ReceiveOptions.upTo(1_000).visibleAfter(Duration.ofHours(1));
            return !expected.addAll(client.receive(kind + "_plain", all).messages())
                    && client.group(kind + "_plain").backlog() == 0;
        });
        List<Message> handled = new CopyOnWriteArrayList<>();

        // when
        try (GroupConsumer consumer =
                client.consumer(kind, handled::add, ConsumeOptions.defaults().batch(17))) {
            new Thread(consumer).start();
            client.waitFor(kind, TIMEOUT);
        }

        // then
        assertThat(handled).anyMatch(message -> message.receipt().endsWith(".1"));
        assertThat(contents(handled)).isEqualTo(contents(expected));
    }

    private static List<List<Object>> contents(List<Message> messages) {
        return messages.stream()
                .sorted(Comparator.comparing(message -> message.event().offset()))
                .map(message -> List.<Object>of(
                        message.event(), message.event() + " " + message.filterError(), message.deliveryCount()))
                .toList();
    }

    @Test
    void shouldSendOnlyWhatDiffersAndNothingThatIsHidden() throws Exception {
        create("wire", "hiding");
        HttpRequest receive = HttpRequest.newBuilder(cluster.uri(cluster.leader(), "/v1/groups/wire/receive"))
                .headers("Authorization", "Bearer " + KEY, "Prefer", "compact")
                .POST(HttpRequest.BodyPublishers.ofString("{\"max\":100,\"wait\":\"30s\"}"))
                .build();

        String body = HttpClient.newHttpClient()
                .send(receive, HttpResponse.BodyHandlers.ofString())
                .body();

        assertThat(body).doesNotContain("secret");
        assertThat(new ObjectMapper().readTree(body).get("messages"))
                .filteredOn(JsonNode::isArray)
                .hasSizeBetween(50, 99);
    }

    private static void create(String name, String kind) {
        GroupSpec group = GroupSpec.named(name).from(StartAt.earliest()).visibleAfter(Duration.ofHours(2));
        client.createGroup(
                switch (kind) {
                    case "hiding" ->
                        group.transformedBy(Transform.none()
                                .exclude("public.one", "pw", "id")
                                .mask("public.two", "pw"));
                    case "filtered" -> group.matching("record.id != 3");
                    case "failing" -> group.matching("record.id != 3 || record.pw > 1");
                    default -> group;
                });
    }
}
