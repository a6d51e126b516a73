package dev.penstock.broker.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import org.junit.jupiter.api.Test;

class AuditCommandTest extends OnFakeApi {

    private static final String ENTRIES =
            "{\"entries\":[{\"at\":\"2026-11-21T10:00:00Z\",\"node\":\"n2\",\"outcome\":\"denied\",\"reason\":\"scope\","
                    + "\"status\":403,\"key\":\"app\",\"operation\":\"POST /v1/groups\",\"object\":\"a\\nb\","
                    + "\"address\":\"10.0.0.7\",\"request_id\":\"9f0c\"}],\"unanswered\":[\"n3\"]}";

    @Test
    void shouldShowWhoWasDenied() {
        api.responses("GET /v1/audit?limit=5&key=app&outcome=denied", ENTRIES);

        CliRun run = run("audit", "--limit", "5", "--key", "app", "--denied");

        assertThat(run.out()).isEqualTo("""
                TIME                  KEY  STATUS  OPERATION
                2026-11-21T10:00:00Z  app     403  POST /v1/groups
                  object: a?b  denied for: scope  address: 10.0.0.7  node: n2  request: 9f0c
                """);
        assertThat(run.err()).contains("without the entries of n3");
    }

    @Test
    void shouldPassOnWhatTheApiGives() {
        api.responses("GET /v1/audit?limit=100&outcome=allowed", ENTRIES);

        assertThat(run("audit", "--allowed", "--json").out()).isEqualToIgnoringNewLines(ENTRIES);
        assertThat(run("audit", "--allowed", "--denied").exitCode()).isEqualTo(2);
    }
}
