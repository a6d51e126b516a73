package dev.penstock.broker.cli.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import org.junit.jupiter.api.Test;

class DeadLettersCommandTest extends OnFakeApi {

    private static final String FIRST = "{\"dead_letter\":\"0000000000000004\",\"offset\":\"0000000000000011\","
            + "\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VY\",\"table\":\"public.orders\",\"action\":\"update\",\"state\":\"dead\","
            + "\"reason\":\"max_deliveries\",\"delivery_count\":5,\"died_at\":\"2026-11-21T10:00:01Z\","
            + "\"event\":{\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VY\",\"metadata\":{\"key\":{\"id\":7}}}}";
    private static final String SECOND = "{\"dead_letter\":\"0000000000000009\",\"offset\":\"0000000000000012\","
            + "\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VZ\",\"table\":null,\"action\":\"message\",\"state\":\"dead\","
            + "\"reason\":\"max_deliveries\",\"delivery_count\":5,\"died_at\":\"2026-11-21T10:00:02Z\"}";

    @Test
    void shouldListPageByPage() {
        api.responses(
                        "GET /v1/groups/workers/dead-letters?limit=2&events=true",
                        "{\"dead_letters\":[" + FIRST + "],\"next\":\"0000000000000009\"}")
                .responses(
                        "GET /v1/groups/workers/dead-letters?limit=1&offset=0000000000000009&events=true",
                        "{\"dead_letters\":[" + SECOND + "],\"next\":\"0000000000000010\"}");

        assertThat(run("dead-letters", "list", "workers", "--limit", "2", "--events", "-o", "json")
                        .out())
                .isEqualTo("{\"dead_letters\":[" + FIRST + "," + SECOND + "],\"next\":\"0000000000000010\"}\n");
        assertThat(run("dead-letters", "list", "workers", "--limit", "2", "--events"))
                .isEqualTo(new CliRun(0, """
                                  NUMBER  DIED                  DELIVERIES  ACTION   TABLE
                        0000000000000004  2026-11-21T10:00:01Z           5  update   public.orders
                          key: {"id":7}
                        0000000000000009  2026-11-21T10:00:02Z           5  message  -
                        """, "there is more: --offset 0000000000000010\n"));
    }

    @Test
    void shouldShowOneAndGiveTheApisOwnJson() {
        api.responses("GET /v1/groups/workers/dead-letters/4", FIRST);

        assertThat(run("dead-letters", "show", "workers", "4", "-o", "json").out())
                .isEqualTo(FIRST + "\n");
        assertThat(run("dead-letters", "show", "workers", "4").out())
                .contains("reason      max_deliveries", "{\"id\":\"01J5BCFR8F8DBJDXAQ5YJPZ6VY\"");
    }

    @Test
    void shouldPutBack() {
        api.responses("POST /v1/groups/workers/redrive", "{\"redriven\":3,\"looked_at\":5,\"next\":null}");

        CliRun run = run(
                "dead-letters",
                "redrive",
                "workers",
                "--table",
                "public.orders",
                "--where",
                "record.id > 1",
                "--rate",
                "2");

        assertThat(run).isEqualTo(new CliRun(0, "redriven 3\n", ""));
    }

    @Test
    void shouldDropByNumberOrAll() {
        api.responses("DELETE /v1/groups/workers/dead-letters/4", "{\"dropped\":1,\"next\":null}")
                .responses("DELETE /v1/groups/workers/dead-letters/9", "{\"dropped\":0,\"next\":null}")
                .responses("DELETE /v1/groups/workers/dead-letters?max=10000", "{\"dropped\":7,\"next\":\"8\"}")
                .responses(
                        "DELETE /v1/groups/workers/dead-letters?max=10000&offset=8", "{\"dropped\":2,\"next\":null}");

        assertThat(run("dead-letters", "purge", "workers", "4", "9").out()).isEqualTo("dropped 1\n");
        assertThat(run("dead-letters", "purge", "workers", "--all", "-o", "json")
                        .out())
                .isEqualTo("{\"dropped\":9,\"next\":null}\n");
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertThat(run("dead-letters", "purge", "workers").err())
                .contains("expected either numbers or --all, but got neither");
        assertThat(run("dead-letters", "purge", "workers", "1", "--all").exitCode())
                .isEqualTo(2);
        assertThat(run("dead-letters", "list", "workers", "--limit", "0").exitCode())
                .isEqualTo(2);
        assertThat(run("dead-letters", "redrive", "workers", "--rate", "0").err())
                .contains("expected --rate 1 or more");
        assertThat(CliRun.of(home, "dead-letters").err()).contains("ls", "show", "redrive", "purge");
    }
}
