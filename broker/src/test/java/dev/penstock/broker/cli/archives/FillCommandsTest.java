package dev.penstock.broker.cli.archives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.FakeApi;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.ExitCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FillCommandsTest extends OnFakeApi {

    private CliRun fill(String target, String sessionToken) {
        api.responses(
                "POST /v1/fills",
                "{\"stream\":\"main.replay\",\"state\":\"done\",\"start\":\"0\",\"until\":\"2\",\"events\":2,\"total_events\":2}");
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL", api.url(),
                "PENSTOCK_TOKEN", FakeApi.TOKEN,
                "PENSTOCK_S3_ENDPOINT", "https://s3.example",
                "PENSTOCK_S3_REGION", "eu-west-1",
                "PENSTOCK_S3_ACCESS_KEY_ID", "made-up",
                "PENSTOCK_S3_SECRET_ACCESS_KEY", "its secret",
                "PENSTOCK_S3_SESSION_TOKEN", sessionToken);
        return CliRun.of(new CliEnvironment(variables, home), "archive", "fill", target, "--s3-region", "eu-north-1");
    }

    @Test
    void shouldGiveTheClusterTheBucketOfTheVariablesAndTheOptions() {
        assertThat(fill("s3://lake/shop", "").exitCode()).isEqualTo(ExitCode.OK);

        assertThat(api.asked())
                .singleElement()
                .asString()
                .contains(
                        "\"endpoint\":\"https://s3.example\"",
                        "\"region\":\"eu-north-1\"",
                        "\"access_key_id\":\"made-up\"",
                        "\"secret_access_key\":\"its secret\"");
    }

    @Test
    void shouldRefuseATemporaryKeyOnlyForABucket() {
        CliRun refused = fill("s3://lake/shop", "for an hour");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(refused.err())
                .contains("PENSTOCK_S3_SESSION_TOKEN", "temporary")
                .doesNotContain("for an hour");
        assertThat(api.asked()).isEmpty();
        assertThat(fill(home.toString(), "for an hour").exitCode()).isEqualTo(ExitCode.OK);
    }
}
