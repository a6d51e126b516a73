package dev.penstock.broker.features.destinations.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** What a sink that sends messages does with an update whose large value the source could not read. */
@Tag("slow")
@Tag("sinks")
@OnSharedCluster
class UnreadValuesIT {

    private static void create(InProcessCluster cluster, int port, String name, String members) throws Exception {
        String sink = """
                {"name":"%s","type":"redis","endpoint":"redis://127.0.0.1:%d","key":"%1$s",%s}""".formatted(name, port, members.replace('\'', '"'));
        var response = cluster.send(cluster.leader(), "POST", "/v1/sinks", sink);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    @Test
    void shouldGoOnWithADeadLetterIfTheMessageCannotSayThatTheValueIsMissing(
            InProcessCluster cluster, @TempDir Path directory) throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            cluster.postgres().execute("""
                    create table drafts (id int primary key, title text, body text); alter table drafts alter body set storage external;
                    grant select on drafts to %s; alter publication penstock add table drafts""".formatted(TestCluster.ROLE));
            create(
                    cluster,
                    server.port(),
                    "bare",
                    "'filter':{'tables':['public.drafts'],'actions':['insert','update']},'transform':{'format':'row'}");
            create(
                    cluster,
                    server.port(),
                    "lenient",
                    "'filter':{'tables':['public.drafts']},'transform':{'format':'row'},'accept':['missing_large_values']");

            cluster.postgres()
                    .execute(
                            "insert into drafts values (1, 'first', repeat('x', 4000))",
                            "update drafts set title = 'lacking'; delete from drafts",
                            "insert into drafts values (2, 'last', '')");

            await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
                assertThat(redis.xrange("lenient", "-", "+").toString()).contains("first", "lacking", "last");
                assertThat(redis.xrange("bare", "-", "+").toString()).contains("first", "last");
            });
            assertThat(redis.xlen("bare")).isEqualTo(2);
            await().atMost(TestCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.client()
                                    .deadLetters("bare")
                                    .list(null, 10, false)
                                    .letters()
                                    .toString())
                            .contains("could not read the unchanged value of 'body'"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"row", "native"})
    void shouldNotReadTheTextOfTheNextOwnerForASinkThatRemovesRows(
            String format, InProcessCluster cluster, @TempDir Path directory) throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            cluster.postgres().execute("""
                    create table of_%2$s (id int primary key, tenant int, title text, body text); alter table of_%2$s alter body set storage external;
                    grant select on of_%2$s to %1$s; alter publication penstock add table of_%2$s""".formatted(TestCluster.ROLE, format));
            create(
                    cluster,
                    server.port(),
                    format,
                    "'filter':{'tables':['public.of_%1$s'],'where':'record.tenant == 1'},'remove_unmatched':true,'transform':{'format':'%1$s'}"
                            .formatted(format));

            cluster.postgres()
                    .execute(
                            "insert into of_%s values (1, 1, 'first', repeat('mine', 1000))".formatted(format),
                            "update of_%1$s set title = 'new'; update of_%1$s set tenant = 2, body = repeat('theirs', 1000)"
                                    .formatted(format),
                            "insert into of_%s values (2, 1, 'last', '')".formatted(format));

            await().atMost(TestCluster.TIMEOUT)
                    .until(() -> redis.xrange(format, "-", "+").toString().contains("last"));
            assertThat(redis.xrange(format, "-", "+").toString())
                    .contains("mine", "delete")
                    .doesNotContain("theirs");
            assertThat(cluster.client()
                            .deadLetters(format)
                            .list(null, 10, false)
                            .letters())
                    .isEmpty();
        }
    }

    @Test
    void shouldSendTheMarkInPlaceOfThePresentValueIfNoLaterChangeIsNamed(
            InProcessCluster cluster, @TempDir Path directory) throws Exception {
        try (QueueProcess server = QueueProcess.redis(directory, FreePorts.one(), "appendonly no");
                Jedis redis = new Jedis("127.0.0.1", server.port(), 60_000)) {
            cluster.postgres().execute("""
                    create table rewritten (id int primary key, tenant int, title text, body text); alter table rewritten alter body set storage external;
                    grant select on rewritten to %s; alter publication penstock add table rewritten""".formatted(TestCluster.ROLE));
            create(
                    cluster,
                    server.port(),
                    "marked",
                    "'filter':{'tables':['public.rewritten'],'where':'record.tenant == 1'},'remove_unmatched':true");

            cluster.postgres()
                    .execute(
                            "insert into rewritten values (1, 1, 'first', repeat('mine', 1000))",
                            "update rewritten set title = 'last'; alter table rewritten alter body type text using repeat('theirs', 1000)");

            await().atMost(TestCluster.TIMEOUT)
                    .until(() -> redis.xrange("marked", "-", "+").toString().contains("last"));
            assertThat(redis.xrange("marked", "-", "+").toString())
                    .contains("unread")
                    .doesNotContain("theirs");
        }
    }
}
