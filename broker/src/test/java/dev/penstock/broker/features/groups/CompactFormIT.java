package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import dev.penstock.testkit.Seed;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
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

    private static final HttpClient HTTP = HttpClient.newHttpClient();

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
        Random random = new Random(Seed.VALUE);
        cluster.postgres()
                .execute(Stream.generate(() -> transaction(random)).limit(200).toArray(String[]::new));
        client.waitFor("marker", TIMEOUT);
    }

    private static String transaction(Random random) {
        List<String> statements = List.of(
                "insert into one select g, 'secret', 1.5, '\"],[é' from generate_series(%d, 5) g on conflict do nothing",
                "update one set n = n + 1 where id <= %d",
                "update one set body = repeat('y', 3000) where id = %d",
                "delete from one where id >= %d",
                "insert into two (id, pw) values (%d, 'secret')",
                "delete from two where id = %d",
                "select pg_logical_emit_message(true, 'penstock:context', '{\"user\":%d}')",
                "select pg_logical_emit_message(false, 'note', '%d')");
        return random.ints(1L + random.nextInt(3), 0, statements.size())
                .mapToObj(i -> statements.get(i).formatted(random.nextInt(6)))
                .collect(Collectors.joining(";", "begin;", ";commit"));
    }

    /** The groups take turns, so each can find what another one has rendered. */
    @Test
    void shouldGiveEachGroupItsOwnEventsInEveryForm() throws Exception {
        List<String> forms = List.of("plain", "compact", "compact, compact-2");
        Random random = new Random(Seed.VALUE);
        for (String kind : List.of("whole", "hiding", "filtered")) {
            List<List<String>> events = new ArrayList<>();
            for (String form : forms) {
                String group = kind + events.size();
                create(group, kind);
                List<JsonNode> items = new ArrayList<>();
                while (client.group(group).backlog() > 0) {
                    receive(group, form, 1 + random.nextInt(1_000))
                            .get("messages")
                            .forEach(items::add);
                }
                assertThat(items.stream()
                                .filter(JsonNode::isArray)
                                .map(JsonNode::size)
                                .distinct())
                        .hasSize(events.size());
                assertThat(items.toString().contains("secret")).isEqualTo(!kind.equals("hiding"));
                events.add(expanded(items));
            }
            assertThat(events).containsOnly(events.get(0));
        }
    }

    /** Follows the manual, and shares no code with a client. */
    private static List<String> expanded(List<JsonNode> items) {
        List<String> members = List.of(
                "id",
                "record",
                "changes",
                "unchanged",
                "key",
                "action",
                "commit_ordinal",
                "commit_lsn",
                "commit_timestamp",
                "xid");
        List<String> events = new ArrayList<>();
        ObjectNode event = null;
        for (JsonNode item : items) {
            if (item.isArray()) {
                ObjectNode metadata = event.withObjectProperty("metadata");
                event.put("offset", "%016d".formatted(event.get("offset").asLong() + 1));
                metadata.put("commit_ordinal", metadata.get("commit_ordinal").asLong() + 1);
                for (int i = 0; i < item.size(); i++) {
                    (event.has(members.get(i)) ? event : metadata).set(members.get(i), item.get(i));
                }
            } else {
                event = (ObjectNode) item.get("event");
            }
            events.add(event.toString());
        }
        return events;
    }

    private static JsonNode receive(String group, String form, int max) throws Exception {
        HttpRequest receive = HttpRequest.newBuilder(cluster.uri(cluster.leader(), "/v1/groups/" + group + "/receive"))
                .headers("Authorization", "Bearer " + KEY, "Prefer", form)
                .POST(HttpRequest.BodyPublishers.ofString("{\"max\":" + max + "}"))
                .build();
        return new ObjectMapper()
                .readTree(
                        HTTP.send(receive, HttpResponse.BodyHandlers.ofString()).body());
    }

    @Test
    void shouldTakeALargerReceiveOnlyInTheFormThatSaysSo() throws Exception {
        create("large", "whole");

        assertThat(receive("large", "compact", 1_001).path("code").asText()).isEqualTo("INVALID_REQUEST");
        JsonNode response = receive("large", "compact, compact-2", 1_001);

        assertThat(response.get("messages")).hasSize(1_001);
        assertThat(response.get("largest_max").asInt()).isEqualTo(4_000);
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
            // A wait would fail at the dead letter of the filter.
            await().atMost(TIMEOUT)
                    .until(() -> handled.size() >= expected.size()
                            && client.group(kind).inFlight() == 0);
        }

        // then
        assertThat(handled).anyMatch(message -> message.receipt().endsWith(".1"));
        assertThat(contents(handled)).isEqualTo(contents(expected));
    }

    private static List<List<Object>> contents(List<Message> messages) {
        return messages.stream()
                .sorted(Comparator.comparing(message -> message.event().offset()))
                .map(message -> List.<Object>of(message.event(), message.event().toString(), message.deliveryCount()))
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
        GroupSpec group =
                GroupSpec.named(name).inAnyOrder().from(StartAt.earliest()).visibleAfter(Duration.ofHours(2));
        client.createGroup(
                switch (kind) {
                    case "hiding" ->
                        group.transformedBy(Transform.none()
                                .exclude("public.one", "pw", "id")
                                .mask("public.two", "pw"));
                    case "filtered" -> group.matching("record.id != 3");
                    case "failing" ->
                        group.matching("record.id != 3 || record.pw > 1").accepting("missing_old_values");
                    default -> group;
                });
    }
}
