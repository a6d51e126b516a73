package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.OnFakeApi;
import org.junit.jupiter.api.Test;

class StatsCommandTest extends OnFakeApi {

    @Test
    void shouldShowUnknownFiguresAsUnknown() {
        api.responses("GET /v1/stats?range=3600s", """
                {"step_seconds":30,"times":[30,60,90],"leaders":[],"groups":1,"sources":[],
                 "series":{"acknowledged":[null,1200,0.5],"latency_p99_seconds":[null,null,null]},
                 "tables":[{"stream":"main","table":"public.orders","events_per_second":12.345}]}""");

        assertThat(run("stats", "--range", "1h").out())
                .containsPattern("acknowledged per second +0.5 +600 +1200")
                .containsPattern("latency p99 seconds +\\? +\\? +\\?")
                .containsPattern("main +public.orders +12.3");
    }

    @Test
    void shouldNameTheNextPageOfGroups() {
        api.responses(
                "GET /v1/groups?limit=2&skip=0&sort=backlog&search=ord", "{\"groups\":[],\"total\":7,\"next\":2}");

        assertThat(run("groups", "ls", "--search", "ord", "--sort", "backlog", "--limit", "2")
                        .err())
                .contains("7 groups match; --skip 2");
    }
}
