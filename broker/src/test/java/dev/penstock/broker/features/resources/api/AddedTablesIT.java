package dev.penstock.broker.features.resources.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table that is added to a source goes only to the webhooks that ask for it, and the commands name those. */
@Tag("slow")
@OnSharedCluster
class AddedTablesIT {

    @TempDir
    private Path home;

    @Test
    void shouldSendANewTableOnlyThroughAPatternAndSaySo(TestCluster cluster) throws Exception {
        cluster.postgres().execute("""
                create table sales (id int primary key) partition by range (id);
                create table sales_1 partition of sales default;
                create table logins (id int primary key, password_hash text);
                create table refunds (id int primary key)""");
        try (TestEndpoint named = new TestEndpoint();
                TestEndpoint open = new TestEndpoint()) {
            String source =
                    "sources: [{name: shop, url: '%s', password: {env: PASSWORD}, publication: shop, tables: [public.sales]}]\n"
                            .formatted(cluster.postgres().url());
            String webhooks = """
                    webhooks:
                      - {name: named, stream: shop, url: '%s', filter: {tables: [public.sales]}}
                      - {name: open, stream: shop, url: '%s', filter: {tables: ['*.*']}}
                    """.formatted(named.url("/"), open.url("/"));
            String advice = "--table public.sales (in a file";

            assertThat(run(
                                    cluster,
                                    "apply",
                                    "-f",
                                    file(source + webhooks.replace(", filter: {tables: [public.sales]}", "")))
                            .err())
                    .contains(advice, "nothing was changed");
            CliRun first = run(cluster, "apply", "-f", file(source + webhooks));
            assertThat(first.exitCode()).as(first.err()).isZero();
            assertThat(run(cluster, "webhooks", "add", "third", named.url("/"), "--stream", "shop")
                            .err())
                    .contains(advice);

            String grown = file(source.replace("public.sales", "public.sales, public.logins") + webhooks);
            assertThat(List.of("plan", "apply"))
                    .allSatisfy(command -> assertThat(
                                    run(cluster, command, "-f", grown).out())
                            .containsIgnoringWhitespaces(
                                    "The webhook open gets public.logins too, because its filter has *.*")
                            .doesNotContain("webhook named"));
            assertThat(run(cluster, "sources", "add-table", "shop", "public.refunds")
                            .err())
                    .contains("The webhook open gets public.refunds too")
                    .doesNotContain("webhook named");
            cluster.postgres().execute("insert into logins values (1, 'a-hash')", "insert into sales values (1)");
            cluster.client().waitFor("named", TestCluster.TIMEOUT);
            cluster.client().waitFor("open", TestCluster.TIMEOUT);

            assertThat(named.requests())
                    .map(TestEndpoint.Request::body)
                    .singleElement()
                    .asString()
                    .contains("sales")
                    .doesNotContain("a-hash");
            assertThat(open.requests()).map(TestEndpoint.Request::body).anyMatch(body -> body.contains("a-hash"));
        }
    }

    private String file(String text) throws IOException {
        return Files.writeString(home.resolve("resources.yaml"), text).toString();
    }

    private CliRun run(TestCluster cluster, String... arguments) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL",
                cluster.urls().getFirst().toString(),
                "PENSTOCK_TOKEN",
                cluster.token(),
                "PASSWORD",
                TestCluster.PASSWORD);
        return CliRun.of(new CliEnvironment(variables, home), arguments);
    }
}
