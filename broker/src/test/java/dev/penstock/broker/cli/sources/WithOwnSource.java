package dev.penstock.broker.cli.sources;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.client.Sources;
import dev.penstock.testkit.TestCluster;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Gives each test a database and a source of its own. */
abstract class WithOwnSource {

    static final String USERS = "create table users(id int primary key, name text, hash text, note text);";

    final TestCluster cluster;
    String name = "";

    WithOwnSource(TestCluster cluster) {
        this.cluster = cluster;
    }

    @AfterEach
    void deleteSource() {
        if (!name.isEmpty()) {
            cluster.deleteSource(name);
        }
    }

    /** The owner of the database is no superuser, and the publication has the database's name. */
    void database(String database, String statements) throws SQLException {
        name = database;
        cluster.postgres().execute("create database " + name + " owner " + TestCluster.ROLE);
        sql(statements, "create table marks(id int primary key); alter publication " + name + " add table marks");
    }

    void sql(String... statements) throws SQLException {
        cluster.postgres()
                .executeIn(
                        name,
                        Stream.concat(Stream.of("set role " + TestCluster.ROLE), Stream.of(statements))
                                .toArray(String[]::new));
    }

    String url() {
        return cluster.postgres().url(TestCluster.ROLE + ":" + TestCluster.PASSWORD, name);
    }

    void add(String... tables) {
        List<String> all = tables.length == 0
                ? List.of()
                : Stream.concat(Stream.of(tables), Stream.of("public.marks")).toList();
        sources().add(new Sources.NewSource(name, url(), null, null, name, name, all, null));
        await().atMost(TIMEOUT).until(() -> sources().show(name).state().equals("streaming"));
    }

    Sources sources() {
        return cluster.client().sources();
    }

    void exclude(String table, String column) {
        sources().databases().excludeColumns(name, table, List.of(column), null, false);
    }

    ObjectNode file(String members) throws Exception {
        return (ObjectNode) new YAMLMapper()
                .readTree("sources: [{name: %1$s, url: '%2$s', slot: %1$s, publication: %1$s, %3$s}]"
                        .formatted(name, url(), members));
    }

    /** Returns the table and the action of each row's event, with its new and old values, once the stream has all that is committed. */
    List<String> stored() throws Exception {
        sql("insert into marks select count(*) from marks");
        long marks = Long.parseLong(
                cluster.postgres().queryIn(name, "select count(*) from marks").getFirst());
        return await()
                .atMost(TIMEOUT)
                .until(
                        this::events,
                        events -> events.stream()
                                        .filter(one -> one.startsWith("marks insert"))
                                        .count()
                                == marks)
                .stream()
                .filter(one -> !one.startsWith("marks ") && !one.contains(" schema "))
                .toList();
    }

    private List<String> events() throws Exception {
        return new ObjectMapper()
                .readTree(cluster.client().json("/v1/streams/" + name + "/events?limit=1000"))
                .path("events")
                .valueStream()
                .map(event -> (event.at("/metadata/table").asText() + " "
                                + event.path("action").asText() + " " + event.path("record")
                                + (event.path("changes").isEmpty() ? "" : " " + event.path("changes")))
                        .replace("\"", ""))
                .toList();
    }
}
