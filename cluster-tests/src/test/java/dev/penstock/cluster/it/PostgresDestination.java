package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** A second Postgres, with a copy of the tables and an audit table, in which an event that is written twice would show. */
final class PostgresDestination implements SinkDestination {

    private final TestPostgres postgres;

    PostgresDestination() throws IOException, SQLException {
        postgres = TestPostgres.started();
    }

    @Override
    public List<Sink> sinks() {
        String url = postgres.url();
        return List.of(
                new Sink("copy", "postgres", Map.of("database", url, "create_tables", true)),
                new Sink(
                        "audit",
                        "postgres",
                        Map.of(
                                "database",
                                url,
                                "create_tables",
                                true,
                                "write_mode",
                                "audit",
                                "accept",
                                List.of("missing_old_values"))));
    }

    @Override
    public void restart() throws IOException, InterruptedException {
        postgres.kill();
        postgres.start();
    }

    @Override
    public List<JsonNode> rows(String table) throws SQLException, IOException {
        return SinkWorkload.rows(postgres, table);
    }

    @Override
    public void verify(TestPostgres source, long events) throws SQLException {
        for (String table : SinkWorkload.TABLES) {
            String digest = "select md5(string_agg(t::text, '' order by t::text)) from " + table + " t";
            assertThat(postgres.query(digest)).as(table).isEqualTo(source.query(digest));
        }
        assertThat(postgres.query("select count(*) || ' ' || count(distinct event_offset) from penstock_audit"))
                .containsExactly(events + " " + events);
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
