package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.rowjudge.Findings.Count;
import dev.penstock.broker.features.sources.rowjudge.Violation.Law;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Plays a story with a database and a source of its own, and asks for the {@link Verdict}. One thread. */
final class Trial implements AutoCloseable {
    private final Story story;
    private final Findings findings;
    private final Api api;
    private final Database database;
    private final Source source;
    private final Map<Table, TableHistory> histories = new LinkedHashMap<>();
    private final List<Reader> readers = new ArrayList<>();
    private final Map<Reader, Page> pages = new LinkedHashMap<>();
    private final List<Reader> bystanders = new ArrayList<>();
    private final String consumerKey;

    /** The later steps expect that each statement has succeeded, so they are left out after one has failed. */
    private boolean hasFailed;

    Trial(TestCluster cluster, String consumerKey, String name, Story story, Findings findings) throws SQLException {
        this.story = story;
        this.consumerKey = consumerKey;
        this.findings = findings;
        this.api = new Api(cluster);
        this.database = new Database(cluster.postgres(), name, story.publication());
        this.source = new Source(api, name);
        story.tables().forEach(table -> histories.put(table, new TableHistory(table)));
    }

    void run() throws IOException, SQLException {
        for (Table table : story.firstTables()) {
            database.create(table);
            database.execute(table.publishing());
        }
        source.add(database);
        Table first = story.firstTables().getFirst();
        Reader partner = createBystander(
                "partner", first, Map.of("transform", Map.of("include", Map.of(first.qualifiedName(), List.of("id")))));
        for (Step step : story.steps()) {
            if (!hasFailed || step instanceof Step.Resume) {
                take(step);
            }
        }
        source.catchUp(database);
        if (first.key().isPrimary()) {
            Reader copy = createBystander("copy", first, Map.of("backfill", true));
            copy.finish();
            copy.messages.forEach(_ -> findings.count(Count.BACKFILLED_ROWS));
        }
        partner.finish();
        readers.forEach(Reader::finish);
        renewPages();
        judge(partner);
    }

    /** Creates a group that names a table and no actions. */
    private Reader createBystander(String name, Table table, Map<String, Object> more) throws IOException {
        Map<String, Object> request = new LinkedHashMap<>(more);
        request.putAll(Map.of(
                "name",
                source.name + "-" + name,
                "stream",
                source.name,
                "filter",
                Map.of("tables", List.of(table.qualifiedName()))));
        Wish wish = new Wish(table, Condition.NONE, "", List.of(), Wish.Format.NATIVE, false, false, Wish.Cure.NONE);
        bystanders.add(new Reader(api, consumerKey, wish, api.post("groups", request), 0));
        return bystanders.getLast();
    }

    private void renewPages() throws IOException {
        for (Page page : pages.values()) {
            page.renew();
        }
    }

    private void judge(Reader partner) throws IOException, SQLException {
        Verdict verdict = new Verdict(story.seed(), findings, database, new Ledger(database.changes(), source.events));
        histories.values().forEach(verdict::judgeStream);
        verdict.judgePartner(partner, history(partner.wish.table()));
        for (Reader reader : readers) {
            // A story that has failed may not have created the table.
            if (!verdict.ledger().changesOf(reader.wish.table()).isEmpty()) {
                verdict.judge(reader, Optional.ofNullable(pages.get(reader)), history(reader.wish.table()));
            }
        }
    }

    private void take(Step step) throws IOException, SQLException {
        switch (step) {
            case Step.CreateTable create -> createTable(create);
            case Step.Write write -> commit(write.table(), write.statements(), "a write fails");
            case Step.Migrate migrate -> migrate(migrate);
            case Step.Exclude exclude -> exclude(exclude);
            case Step.CreateReader create -> createReader(create.wish());
            case Step.Pause _ -> switchSource("pause");
            case Step.Resume _ -> switchSource("resume");
            case Step.CatchUp _ -> source.catchUp(database);
            case Step.Receive _ -> {
                for (Reader reader : readers) {
                    reader.receive();
                }
                renewPages();
            }
        }
    }

    private void createTable(Step.CreateTable step) throws IOException, SQLException {
        database.create(step.table());
        if (step.isPublishedByRoute()) {
            source.post("tables", Map.of("tables", List.of(step.table().qualifiedName())));
        } else {
            database.execute(step.table().publishing());
        }
        note(step.table(), "the table is created and published");
    }

    private void migrate(Step.Migrate step) throws SQLException {
        List<String> statements = Stream.of(step.before(), step.migration().statements(), step.after())
                .flatMap(List::stream)
                .toList();
        commit(step.table(), statements, "a migration fails");
        if (!hasFailed) {
            history(step.table()).migrated(step, database.lastChange());
        }
    }

    private void exclude(Step.Exclude step) throws IOException, SQLException {
        Table table = step.table();
        Api.Response response =
                source.ask("exclude-columns", Map.of("table", table.qualifiedName(), "columns", List.of(step.name())));
        if (response.isSuccess()) {
            history(table).excludedSecret(source.end());
            note(table, "exclude-columns " + step.name());
        } else {
            report(
                    Law.VALUES,
                    "a column cannot be excluded",
                    table,
                    response.body().path("detail").asText());
        }
    }

    private void switchSource(String route) throws IOException, SQLException {
        source.post(route, Map.of());
        for (Table table : histories.keySet()) {
            note(table, route);
        }
    }

    private void createReader(Wish wish) throws IOException, SQLException {
        Map<String, Object> request = wish.request(source.name + "-" + readers.size(), source.name);
        Api.Response response = api.send("POST", "groups", request);
        if (!response.isSuccess() && cure(wish, response.body().path("risks"))) {
            response = api.send("POST", "groups", request);
            if (response.isSuccess()) {
                findings.count(Count.CURED_READERS);
            }
        }
        if (response.isSuccess()) {
            findings.count(Count.CREATED_READERS);
            Reader reader = new Reader(api, consumerKey, wish, response.body(), database.lastChange());
            readers.add(reader);
            Page.open(api, source.name, wish, database.lastChange()).ifPresent(page -> pages.put(reader, page));
        } else {
            findings.count(Count.REFUSED_READERS);
            assertThat(response.status())
                    .as("the refusal of %s: %s", wish, response)
                    .isEqualTo(400);
        }
    }

    /** Returns whether the user has taken a step that the refusal offers for old values. */
    private boolean cure(Wish wish, JsonNode risks) throws IOException, SQLException {
        JsonNode risk = risks.valueStream()
                .filter(one -> !one.path("needs_full_identity").isEmpty())
                .findFirst()
                .orElse(Api.JSON.missingNode());
        String sql = risk.path("sql").asText();
        if (wish.cure() == Wish.Cure.SQL && !sql.isEmpty()) {
            note(wish.table(), "the SQL of a refusal: " + sql.replace('\n', ' '));
            commit(wish.table(), List.of(sql), "the SQL of a refusal fails");
            return true;
        }
        if (wish.cure() == Wish.Cure.ROUTE
                && !risk.isMissingNode()
                && source.ask("replica-identity", Map.of("tables", risk.path("needs_full_identity")))
                        .isSuccess()) {
            note(wish.table(), "replica-identity " + risk.path("needs_full_identity"));
            return true;
        }
        return false;
    }

    private void commit(Table table, List<String> statements, String kindOfFailure) {
        try {
            database.commit(statements);
        } catch (SQLException e) {
            hasFailed = true;
            String message = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
            Table named = histories.keySet().stream()
                    .filter(one -> message.contains('"' + one.name()))
                    .findFirst()
                    .orElse(table);
            report(Law.APPLICATION, kindOfFailure, named, message);
        }
    }

    private TableHistory history(Table table) {
        return Objects.requireNonNull(histories.get(table));
    }

    private void note(Table table, String what) throws SQLException {
        history(table).note(database.lastChange(), what);
    }

    private void report(Law law, String kind, Table table, String found) {
        findings.add(new Violation(story.seed(), law, kind, "  table:  " + history(table) + "\n  found:  " + found));
    }

    @Override
    public void close() throws IOException, SQLException {
        try (database) {
            for (Reader reader : readers) {
                reader.delete();
            }
            for (Reader bystander : bystanders) {
                bystander.delete();
            }
            source.delete();
        }
    }
}
