package dev.penstock.broker.features.verification.judge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.sinks.SearchProcess;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;

/** A destination as the judge reads and disturbs it, with the destination's own client. */
interface Place {
    ObjectMapper JSON = new ObjectMapper();

    /** Returns the members of a sink that writes here, to the target with this number. */
    String sink(int target);

    String type();

    List<JsonNode> rows(int target, String schema, String table) throws Exception;

    /** Remembers the present state, if the destination stores a position by which the sink can see that it has gone back. */
    default void snapshot() throws Exception {}

    default void goBack() throws Exception {}

    static List<JsonNode> parsed(Collection<String> texts) throws IOException {
        return JSON.readTree("[" + String.join(",", texts) + "]").valueStream().toList();
    }

    record Postgres(TestPostgres server, String database) implements Place {
        @Override
        public String type() {
            return "postgres";
        }

        @Override
        public String sink(int target) {
            return "'database':'%s','create_tables':true,'target_schema':'t%d'"
                    .formatted(server.url(database + ":secret", database), target);
        }

        @Override
        public List<JsonNode> rows(int target, String schema, String table) throws Exception {
            String name = "t" + target + "." + table;
            return server.queryIn(database, "select to_regclass('" + name + "')")
                                    .get(0)
                            == null
                    ? List.of()
                    : parsed(server.queryIn(database, "select to_jsonb(t) from " + name + " t"));
        }

        @Override
        public void snapshot() throws SQLException {
            server.execute("drop database if exists " + database + "_old");
            alone("create database " + database + "_old owner " + database + " template " + database);
        }

        @Override
        public void goBack() throws SQLException {
            alone("alter database %1$s rename to %1$s_lost; alter database %1$s_old rename to %1$s"
                    .formatted(database));
            server.execute("drop database " + database + "_lost");
        }

        private void alone(String statement) throws SQLException {
            server.execute(
                    "alter database " + database + " allow_connections false",
                    "select pg_terminate_backend(pid, 20000) from pg_stat_activity where datname = '" + database + "'",
                    statement,
                    "alter database " + database + " allow_connections true");
        }
    }

    record Cache(int port, String name, Map<String, String> saved) implements Place {
        @Override
        public String type() {
            return "redis";
        }

        @Override
        public String sink(int target) {
            return "'endpoint':'redis://127.0.0.1:%d','structure':'cache','prefix':'%s_%d'"
                    .formatted(port, name, target);
        }

        @Override
        public List<JsonNode> rows(int target, String schema, String table) throws IOException {
            return parsed(values(name + "_" + target + ":" + schema + "." + table + ":*")
                    .values());
        }

        private Map<String, String> values(String pattern) {
            try (Jedis redis = new Jedis("127.0.0.1", port, 60_000)) {
                List<?> pairs = (List<?>) redis.eval(
                        "local all = {} for i, key in ipairs(redis.call('keys', ARGV[1])) do all[i] = {key, redis.call('get', key)} end return all",
                        0,
                        pattern);
                return pairs.stream()
                        .map(pair -> (List<?>) pair)
                        .collect(Collectors.toMap(pair -> (String) pair.get(0), pair -> (String) pair.get(1)));
            }
        }

        @Override
        public void snapshot() {
            saved.clear();
            saved.putAll(values("*" + name + "*"));
        }

        @Override
        public void goBack() {
            try (Jedis redis = new Jedis("127.0.0.1", port, 60_000)) {
                redis.eval(
                        "for _, key in ipairs(redis.call('keys', ARGV[1])) do redis.call('del', key) end for key, value in pairs(cjson.decode(ARGV[2])) do redis.call('set', key, value) end",
                        0,
                        "*" + name + "*",
                        JSON.valueToTree(saved).toString());
            }
        }
    }

    record Meilisearch(URI url, String name, HttpClient http) implements Place {
        @Override
        public String type() {
            return "meilisearch";
        }

        @Override
        public String sink(int target) {
            return "'endpoint':'%s','api_key':'%s','accept':['unordered_destination'],'index':'`%s_%d_` + metadata.table'"
                    .formatted(url, SearchProcess.MEILISEARCH_KEY, name, target);
        }

        @Override
        public List<JsonNode> rows(int target, String schema, String table) throws Exception {
            HttpRequest request = HttpRequest.newBuilder(
                            url.resolve("/indexes/" + name + "_" + target + "_" + table + "/documents?limit=1000"))
                    .header("Authorization", "Bearer " + SearchProcess.MEILISEARCH_KEY)
                    .build();
            return JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .path("results")
                    .valueStream()
                    .toList();
        }
    }
}
