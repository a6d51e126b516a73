package dev.penstock.broker.features.verification.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.PenstockException;
import dev.penstock.sinks.Restore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** After a wait, each table of the copy equals a query on the source, or is shown as not current and has an alert. */
record Verdict(World world) {
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("judge.timeout", 180));

    void require() throws Exception {
        require(!world.isMirror || world.hasExcuse);
    }

    /** An operator's repair leaves no excuse. */
    void requireAfterRepair() throws Exception {
        repair();
        require(false);
    }

    private void repair() throws Exception {
        world.isNewerThanBackup = table -> false;
        world.sink("verification/cancel", "{}");
        world.sink("verify", "{'repair':true}");
        await().atMost(TIMEOUT).until(() -> !verification().hasNonNull("running"));
    }

    List<String> tablesWith(String member, String text) throws Exception {
        return verification()
                .path("tables")
                .valueStream()
                .filter(one -> one.path(member).asText().contains(text))
                .map(one -> one.path("table").asText())
                .toList();
    }

    /** A mirror has to ask before it deletes most rows of a target of which it has no record. */
    private boolean asksOnlyAboutForgottenTargets() throws Exception {
        List<String> asking = tablesWith("obstacle", "until you confirm");
        return !asking.isEmpty() && asking.stream().allMatch(world.isNewerThanBackup);
    }

    private JsonNode verification() throws Exception {
        return world.call("GET", "/v1/sinks/" + world.name + "/verification", "");
    }

    private void awaitCopy(boolean mayBeStale) throws Exception {
        try {
            waitAsOperator();
        } catch (PenstockException e) {
            if (!mayBeStale && e.code().equals("WAIT_FAILED") && asksOnlyAboutForgottenTargets()) {
                repair();
                awaitCopy(false);
                return;
            }
            // The wait for any copy fails if its backfill has failed, and the table needs an operator.
            assertThat(e.code().equals("WAIT_FAILED") && (world.hasExcuse || mayBeStale))
                    .as(
                            "%s %s %s",
                            e.getMessage(),
                            world.call("GET", "/v1/sinks/" + world.name, "").path("failure"),
                            verification())
                    .isTrue();
        }
    }

    /** After a restore, a sink may stop once to ask whether it may repeat changes of a table without a key. */
    private void waitAsOperator() throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (world.mayAskAboutRepeats && System.nanoTime() < deadline) {
            try {
                world.cluster.client().waitFor(world.name, Duration.ofSeconds(5));
                return;
            } catch (PenstockException e) {
                if (world.call("GET", "/v1/sinks/" + world.name, "")
                        .path("reason")
                        .asText()
                        .equals(Restore.UNCERTAIN.reason())) {
                    world.mayAskAboutRepeats = false;
                    world.sink("resume", "{}");
                } else if (!e.code().equals("WAIT_TIMEOUT")) {
                    throw e;
                }
            }
        }
        world.cluster.client().waitFor(world.name, TIMEOUT);
    }

    /** The tables have to become current while the application still writes. */
    void require(boolean mayBeStale) throws Exception {
        world.sink("resume", "{}");
        awaitCopy(mayBeStale);
        world.stopWriting();
        awaitCopy(mayBeStale);
        JsonNode states = verification();
        for (String published : query(
                "select prrelid::regclass || ' ' || coalesce(pg_get_expr(prqual, prrelid), 'true') from pg_publication_rel where prrelid <> 'other.comments'::regclass")) {
            String[] parts = published.split(" ", 2);
            judge("public", parts[0], "select * from " + parts[0] + " where " + parts[1], states, mayBeStale);
        }
        judge("documents", world.name, """
                select id, v, coalesce(j ->> 'shown', j ->> 'visible')::boolean as shown,
                    array(select jsonb_build_object('id', id, 'v', v) from comments c, to_jsonb(c) k
                             where post = p.id and id <> 5 and coalesce(k ->> 'shown', k ->> 'visible')::boolean order by id) as comments
                from posts p, to_jsonb(p) j""", states, mayBeStale);
    }

    private void judge(String schema, String table, String rows, JsonNode states, boolean mayBeStale) throws Exception {
        String shown = world.masks ? " j || '{\"v\":\"***\"}'" : "j";
        List<JsonNode> wanted = Place.parsed(
                query("select " + shown + " from (" + rows + ") t, to_jsonb(t) j where " + world.condition.get(1)));
        List<JsonNode> found = new ArrayList<>(world.place.rows(world.target, schema, table));
        boolean hasForeignRow = found.removeIf(row -> row.path("id").asInt() == -1);
        assertThat(hasForeignRow || !world.hasForeignRow || !table.equals("comments"))
                .as("the other sink's row stays")
                .isTrue();
        if (mayBeStale && !isCurrent(states, schema + "." + table)) {
            await("an alert for " + states)
                    .atMost(TIMEOUT)
                    .until(() -> isCurrent(verification(), schema + "." + table)
                            || world.call("GET", "/v1/alerts", "")
                                    .path("alerts")
                                    .valueStream()
                                    .anyMatch(alert -> alert.path("subject")
                                                    .asText()
                                                    .equals(world.name)
                                            && alert.path("code").asText().startsWith("sink_")));
            return;
        }
        List<String> columns = wanted.isEmpty()
                ? List.of("id")
                : wanted.get(0)
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(column -> schema.equals("public") || !column.equals("shown"))
                        .toList();
        List<String> surplus = texts(found, columns);
        List<String> missing = texts(wanted, columns);
        missing.removeIf(surplus::remove);
        assertThat(missing.size() + surplus.size())
                .withFailMessage("%s %s lacks %.200s and has %.200s; %s", table, columns, missing, surplus, states)
                .isZero();
    }

    private static boolean isCurrent(JsonNode states, String table) {
        return states.path("tables")
                .valueStream()
                .noneMatch(one -> one.path("table").asText().equals(table)
                        && one.path("state").asText().matches("stale|filling"));
    }

    private static List<String> texts(List<JsonNode> rows, List<String> columns) {
        return rows.stream()
                .map(row ->
                        columns.stream().map(column -> text(row.path(column))).collect(Collectors.joining("|")))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String text(JsonNode value) {
        String text = value.isArray()
                ? texts(value.valueStream().toList(), List.of("id", "v")).toString()
                : value.asText("");
        return text.length() > 200 ? "#" + text.hashCode() : text;
    }

    private List<String> query(String sql) throws SQLException {
        return world.cluster.postgres().queryIn(world.name, sql);
    }
}
