package dev.penstock.broker.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;

class KeysCommandTest extends OnFakeApi {

    private static final String ISSUED =
            "{\"id\":\"app\",\"secret\":\"s3\",\"token\":\"app.s3\",\"scopes\":[\"monitor\"]}";

    @Test
    void shouldCreateAKeyAndShowItsSecretOnce() {
        api.responses("POST /v1/keys", "201" + ISSUED);

        CliRun run = run("keys", "create", "app", "--scope", "consume:orders-*,monitor", "--scope", "read:main");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("""
                id      app
                secret  s3
                token   app.s3
                scopes  monitor
                """);
        assertThat(run.err()).contains("only this time");
        assertThat(api.asked())
                .containsExactly(
                        "POST /v1/keys {\"id\":\"app\",\"scopes\":[\"consume:orders-*\",\"monitor\",\"read:main\"]}");
    }

    @Test
    void shouldLetTheClusterMakeTheId() {
        api.responses("POST /v1/keys", "201" + ISSUED);

        CliRun run = run("keys", "create", "--scope", "admin", "-o", "json");

        assertThat(run.out()).startsWith("{\"id\":\"app\",\"secret\":\"s3\",\"token\":\"app.s3\"");
        assertThat(api.asked()).containsExactly("POST /v1/keys {\"scopes\":[\"admin\"]}");
    }

    @Test
    void shouldWriteAFileForTheProgramThatUsesTheKey() throws IOException {
        api.responses("GET /v1/me", "200{\"client_url\":\"http://all.example\"}");
        api.responses("POST /v1/keys", "201" + ISSUED);
        Path file = home.resolve("app.env");

        CliRun run = run("keys", "create", "--scope", "consume", "--env-file", file.toString());

        assertThat(run.exitCode()).isZero();
        assertThat(run.out() + run.err()).contains("key app is in " + file).doesNotContain("s3");
        assertThat(file)
                .content()
                .containsPattern("(?m)^PENSTOCK_URL=http://\\S+$")
                .contains("AWS_ENDPOINT_URL_SQS=http://all.example\n")
                .contains("PENSTOCK_TOKEN=app.s3\n", "AWS_ACCESS_KEY_ID=app\n", "AWS_SECRET_ACCESS_KEY=s3\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    /** The secret cannot be had a second time. */
    @Test
    void shouldIssueNoKeyThatCannotBeWritten() throws IOException {
        api.responses("POST /v1/keys", "201" + ISSUED);
        Path file = Files.writeString(home.resolve("app.env"), "another");

        CliRun existing = run("keys", "create", "--scope", "consume", "--env-file", file.toString());
        CliRun absent = run("keys", "create", "--scope", "consume", "--env-file", home + "/no/app.env");

        assertThat(existing.exitCode()).isEqualTo(4);
        assertThat(absent.exitCode()).isEqualTo(1);
        assertThat(file).hasContent("another");
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldLeaveNoFileWithoutAKey() {
        api.responses("GET /v1/me", "200{\"client_url\":\"http://all.example\"}");
        api.responses("POST /v1/keys/app/rotate", "404{\"code\":\"UNKNOWN_KEY\",\"detail\":\"no key app\"}");

        CliRun run = run("keys", "rotate", "app", "--env-file", home + "/app.env");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(home.resolve("app.env")).doesNotExist();
    }

    @Test
    void shouldWantAScope() {
        assertThat(run("keys", "create").exitCode()).isEqualTo(2);
    }

    @Test
    void shouldSayHowToGetAMasterKey() {
        api.responses("POST /v1/keys", "409{\"code\":\"MASTER_KEY\",\"detail\":\"the leader has no master key\"}");

        CliRun run = run("keys", "create", "--scope", "admin");

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.err()).contains("the leader has no master key [MASTER_KEY]", "cluster.master_key");
    }

    @Test
    void shouldList() {
        api.responses(
                "GET /v1/keys",
                "{\"keys\":[{\"id\":\"boot\",\"origin\":\"configuration\",\"state\":\"active\",\"scopes\":[\"admin\"]},"
                        + "{\"id\":\"app\",\"origin\":\"cluster\",\"state\":\"rotating\",\"scopes\":[\"monitor\",\"read:*\"],"
                        + "\"created_at\":\"2026-11-21T10:00:00Z\",\"previous_valid_for\":\"43197974ms\"}]}");

        assertThat(run("keys", "list").out()).isEqualTo("""
                KEY   STATE     ORIGIN         CREATED     SCOPES
                boot  active    configuration  -           admin
                app   rotating  cluster        2026-11-21  monitor read:*
                  old secret for: 12 h
                """);
    }

    @Test
    void shouldRotateAndRevoke() {
        api.responses("POST /v1/keys/app/rotate", ISSUED)
                .responses("DELETE /v1/keys/app", "204")
                .responses("DELETE /v1/keys/app?secret=previous", "204");

        assertThat(run("keys", "rotate", "app").exitCode()).isZero();
        assertThat(run("keys", "rotate", "app", "--overlap", "0").exitCode()).isZero();
        assertThat(run("keys", "revoke", "app", "--previous").exitCode()).isZero();
        assertThat(run("keys", "revoke", "app").err()).contains("app is revoked");
        assertThat(api.asked())
                .containsExactly(
                        "POST /v1/keys/app/rotate {\"overlap\":\"43200s\"}",
                        "POST /v1/keys/app/rotate {\"overlap\":\"0s\"}",
                        "DELETE /v1/keys/app?secret=previous",
                        "DELETE /v1/keys/app");
    }
}
