package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.local.process.BrokerProgram;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the recipes of the manual on tables of their own, in the schema {@code recipes}, which stands for the manual's
 * {@code public}.
 */
final class RecipePage implements AutoCloseable {

    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final List<String> PAGES =
            List.of("shape/filters.md", "shape/hidden-columns.md", "deliver/webhooks.md", "deliver/sink-examples.md");
    private static final String TABLES = "recipes.orders, recipes.users";

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final Path directory;

    RecipePage(TestCluster cluster, Path directory) throws SQLException, IOException {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.directory = directory;
        Files.createSymbolicLink(
                directory.resolve("penstock"), BrokerProgram.home().resolve("penstock"));
        postgres.execute(
                "create schema recipes",
                "create table recipes.orders (id int primary key, status text, amount numeric(12,2), note text)",
                "create table recipes.users (id int primary key, name text, email text, password_hash text)",
                "alter table recipes.orders owner to " + TestCluster.ROLE,
                "grant usage on schema recipes to " + TestCluster.ROLE,
                "alter table recipes.orders owner to " + TestCluster.ROLE,
                "grant select on " + TABLES + " to " + TestCluster.ROLE,
                "alter publication " + TestCluster.PUBLICATION + " add table " + TABLES);
    }

    /** Returns the code in this language under the heading. */
    static String code(String heading, String language) throws IOException {
        List<String> sections = new ArrayList<>();
        for (String page : PAGES) {
            String text = Files.readString(Path.of("../docs", page));
            sections.addAll(List.of(text.split("\n##+ ")));
        }
        sections.removeIf(section -> !section.startsWith(heading + "\n"));
        assertThat(sections).as(heading).hasSize(1);
        return BLOCK.matcher(sections.getFirst())
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2).replace("public.", "recipes."))
                .collect(Collectors.joining());
    }

    /** Runs a recipe that takes all its addresses from the variables. */
    void run(String heading, Map<String, String> variables) throws Exception {
        assertThat(code(heading, "sh")).doesNotContain("://");
        run(heading, variables, "");
    }

    /**
     * Runs the SQL and the commands of a recipe at a follower.
     *
     * @param variables the secrets and addresses that the recipe reads from its environment
     * @param receiver replaces {@code https:/} in each URL, so that its host becomes a part of a local path
     */
    void run(String heading, Map<String, String> variables, String receiver) throws Exception {
        String sql = code(heading, "sql");
        if (!sql.isEmpty()) {
            postgres.execute(sql);
        }
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(Map.of(
                "PATH",
                directory + ":" + System.getenv("PATH"),
                "PENSTOCK_NO_BUILD",
                "1",
                "PENSTOCK_URL",
                cluster.urls().get(cluster.follower()).toString(),
                "PENSTOCK_TOKEN",
                cluster.token()));
        try (Application shell = Application.start(
                directory, all, "sh", "-euc", code(heading, "sh").replace("https:/", receiver))) {
            shell.awaitExit(0);
            assertThat(shell.printed()).doesNotContain("warning");
        }
    }

    @Override
    public void close() throws SQLException {
        postgres.execute("drop schema recipes cascade");
        cluster.client(cluster.follower())
                .sources()
                .databases()
                .removeFullIdentity("main", List.of("recipes.orders"), null, false);
    }
}
