package dev.penstock.broker.cli.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.Terminal;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.destinations.MemorySinkType;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import dev.penstock.sinks.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A webhook and another sink on one node, which the same commands operate. */
class EveryDestinationTest {

    private static final Optional<Terminal> SAYS_NO = Optional.of(question -> "n");

    @TempDir
    Path home;

    private TestNode node;
    private PenstockClient client;

    @BeforeEach
    void start() throws IOException {
        InMemoryGroups groups = new InMemoryGroups();
        groups.runsSinks = true;
        node = TestNode.start("n1", groups);
        client = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);
        client.sinks()
                .create(
                        GroupSpec.named("copy").ofTables(List.of("*.*")),
                        "memory",
                        Map.of("endpoint", "mem://a", "password", MemorySinkType.PASSWORD));
        assertThat(run("sinks add webhook hook --table *.* --endpoint https://example.com/t0ken --headers-env HEADERS"))
                .contains("signing secret: whsec_");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String run(String command) {
        CliRun run = run(command, Optional.empty());
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private CliRun run(String command, Optional<Terminal> terminal) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL",
                node.uri().toString(),
                "PENSTOCK_TOKEN",
                "ADMIN." + TestNode.SECRET,
                "HEADERS",
                "{\"X-Key\":\"s3cret\"}");
        return CliRun.of(new CliEnvironment(variables, home, () -> terminal, () -> {}), command.split(" ", -1));
    }

    private String viewed(String path) {
        return new PenstockClient(node.uri(), "VIEWER." + TestNode.SECRET).json(path);
    }

    @Test
    void shouldLimitAWebhookAndRefuseToLimitAnotherSink() {
        run("groups update hook --max-rate 0.5 --backoff 2m");

        assertThat(run("groups show hook")).containsPattern("max rate +0.5").containsPattern("backoff +120s");
        assertThat(run("groups update hook --max-rate 0.0001", Optional.empty()).err())
                .contains("three decimal places");
        assertThat(run("groups update copy --max-rate 5", Optional.empty()).err())
                .contains("'copy' is a sink");
    }

    @Test
    void shouldShowAndOfferOnlyWhatAKindCanHave() {
        run("groups create mail --pulse --table public.orders");

        assertThat(run("groups show mail"))
                .containsPattern("kind +pulse")
                .contains("tables")
                .doesNotContain("dead letter");
        assertThat(run("groups show copy")).containsPattern("kind +sink").contains("dead letters");
        assertThat(run("sinks add archive --help")).contains("--table").doesNotContain("--where", "--action");
        assertThat(run("sinks add kafka --help")).contains("--where", "--table", "--action");
    }

    @Test
    void shouldChangeOnePartOfAFilterAndAskBeforeItAddsTables() {
        for (String update : List.of("sinks update copy ", "webhooks update hook ", "groups update hook ")) {
            run(update + "--table a.t --action insert --clear where");

            CliRun narrowed = run(update + "--where record.n==7", SAYS_NO);
            CliRun declined = run(update + "--where true --table *.*", SAYS_NO);
            CliRun scripted = run(update + "--where true --table *.*", Optional.empty());

            assertThat(narrowed.exitCode()).as(narrowed.err()).isZero();
            assertThat(declined.exitCode()).isOne();
            assertThat(scripted.err())
                    .contains(
                            "filter before:    insert of a.t where record.n==7",
                            "filter after:     insert of *.* where true",
                            "get *.*");
        }
    }

    @Test
    void shouldRemoveOneRuleOfATransformAndNameTheColumn() {
        run("groups update hook --exclude a.t=x,y --mask a.t=m --include a.u=i --allow-unknown");

        CliRun run = run(
                "groups update hook --yes --remove-rule exclude:a.t=x --remove-rule mask:a.t=m --remove-rule include:a.u=i",
                SAYS_NO);

        assertThat(run.err()).containsIgnoringWhitespaces("get the column x of a.t, and the column m of a.t");
        assertThat(client.group("hook").transform().toString())
                .contains("{\"a.t\":[\"y\"]}", "{\"a.u\":[]}")
                .doesNotContain("mask");
    }

    @Test
    void shouldKeepTheRulesThatAGivenTransformDoesNotName() {
        run("groups update hook --exclude a.t=x --mask a.t=m --allow-unknown");

        run("groups update hook --transform {\"mask\":{\"a.t\":null},\"context\":false}");

        assertThat(client.group("hook").transform().toString())
                .contains("{\"a.t\":[\"x\"]}", "context")
                .doesNotContain("mask");
    }

    @Test
    void shouldKeepAChangeThatWasMadeWhileItAsked() {
        run("sinks update copy --table a.t");

        CliRun late = run("sinks update copy --table *.*", Optional.of(question -> {
            run("sinks update copy --where false");
            return "y";
        }));
        CliRun again = run("sinks update copy --table *.*", Optional.of(question -> "y"));

        assertThat(late.exitCode()).isOne();
        assertThat(again.exitCode()).isZero();
        assertThat(client.group("copy").tables()).containsExactly("*.*");
        assertThat(client.group("copy").where()).isEqualTo("false");
    }

    @Test
    void shouldRefuseAnUnclearChangeOfOnePart() {
        for (String options : List.of(
                "--where ",
                "--table ,",
                "--where true --clear where",
                "--clear where --no-filter",
                "--clear all",
                "--remove-rule a.t=x",
                "--remove-rule mask:a.t=x")) {
            assertThat(run("groups update hook " + options, Optional.empty()).exitCode())
                    .as(options)
                    .isEqualTo(2);
        }
    }

    @Test
    void shouldShowAWebhookUnderBothPathsButListItAmongTheSinksOnlyOnRequest() {
        assertThat(client.sinks().list()).map(SinkInfo::name).containsExactly("copy");
        assertThat(client.sinks().listWithWebhooks()).map(SinkInfo::type).containsExactly("memory", "webhook");
        assertThat(client.webhooks().list()).map(WebhookInfo::url).containsExactly("https://example.com/t0ken");
        assertThat(run("sinks show hook --json"))
                .contains("\"headers\":{\"x-key\":true}", "\"ordering\":\"key\"")
                .doesNotContain("s3cret", "whsec_");
        assertThat(viewed("/v1/sinks?all=true")).contains("https://example.com").doesNotContain("t0ken");
        assertThat(node.webhooks.service.named("hook").group().config().maxDeliveries())
                .isZero();
        assertThatThrownBy(() -> client.webhooks().delete("copy")).hasMessageContaining("expected a webhook");
    }

    @Test
    void shouldChangeTheFilterOfEitherTogetherWithItsSettings() {
        run("webhooks update hook --table public.customers --method PUT");
        run("sinks update hook --endpoint https://example.com/new");
        run("sinks update copy --table public.customers --batch-size 5");
        node.webhooks.requests.clear();

        node.webhooks.events.insert(Events.ORDERS, 1);
        node.webhooks.events.insert(Events.CUSTOMERS, 1);

        for (String name : List.of("hook", "copy")) {
            await().until(() -> !client.sinks().attempts(name, "1").isEmpty());
            assertThat(client.sinks().attempts(name, "0")).isEmpty();
        }
        assertThat(node.webhooks.requests)
                .map(request -> request.method() + " " + request.url() + " "
                        + request.headers().get("x-key"))
                .containsOnly("PUT https://example.com/new s3cret");
    }

    @Test
    void shouldListTheFailedAttemptsOfEitherAndRetryThem() {
        MemorySinkType memory =
                (MemorySinkType) node.webhooks.service.destinations().type("memory");
        memory.verdict = event -> Outcome.rejected("no parent for Alice with " + MemorySinkType.PASSWORD);
        node.webhooks.status = 500;
        node.webhooks.events.insert(Events.ORDERS, 1);
        await().until(() -> client.sinks().listWithWebhooks().stream().allMatch(sink -> sink.delayed() == 1));

        assertThat(run("sinks attempts copy")).contains("1/1", "failure: no parent for Alice with ***");
        assertThat(run("sinks attempts hook")).contains("HTTP 500", "answer: answer");
        assertThat(viewed("/v1/sinks/copy/attempts")).contains("\"failed\":1").doesNotContain("Alice");
        assertThat(node.webhooks.served.ofSinks.counted).containsOnly("copy 0 1 1");
        assertThat(node.webhooks.served.ofWebhooks.counted).containsOnly("hook 0 1 1");

        assertThat(run("sinks retry-now copy")).isEqualTo("retried 1\n");

        memory.verdict = event -> Outcome.ACCEPTED;
        node.webhooks.status = 200;
        // The time of this log stands still, so only the command ends the webhook's delay. A held sink goes on by
        // itself.
        assertThat(run("sinks retry-now hook")).isEqualTo("retried 1\n");
        for (String name : List.of("hook", "copy")) {
            await().until(() -> client.sinks().attempts(name, null).get(0).failed() == 0);
        }
    }

    @Test
    void shouldNameTheRowThatHoldsASinkAndSkipIt() {
        MemorySinkType memory =
                (MemorySinkType) node.webhooks.service.destinations().type("memory");
        memory.verdict = event -> event.offset() == 0 ? Outcome.invalid("Alice is too long") : Outcome.ACCEPTED;
        node.webhooks.events.insert(Events.ORDERS, 2);
        await().until(() -> client.sinks().show("copy").held().has("key"));

        assertThat(viewed("/v1/sinks/copy"))
                .contains("\"table\":\"public.orders\"")
                .doesNotContain("Alice", "\"key\":");
        assertThatThrownBy(() -> client.sinks().skip("copy", 1, false)).hasMessageContaining("held at offset 0");
        assertThat(run("sinks skip copy")).isEqualTo("skipped offset 0 (insert of public.orders {\"id\":1})\n");

        await().until(() -> client.sinks().show("copy").backlog() == 0);
        assertThat(client.sinks().show("copy").failure()).isEmpty();
        assertThatThrownBy(() -> client.sinks().skip("copy", 0, false)).hasMessageContaining("not held");
    }

    @Test
    void shouldTakeNullAsTheDefaultOnlyUnderThePathOfSinks() {
        Map<String, Object> unset = Collections.singletonMap("batch_size", null);
        Webhooks.Settings none = new Webhooks.Settings(null, null, null, null, null, null, Map.of(), null, null);
        run("webhooks update hook --batch-size 7");

        assertThat(client.webhooks()
                        .update("hook", none, unset)
                        .json()
                        .get("batch_size")
                        .asInt())
                .isEqualTo(7);
        assertThat(client.sinks()
                        .update("hook", unset)
                        .settings()
                        .get("batch_size")
                        .asInt())
                .isOne();
        assertThatThrownBy(() -> client.sinks().update("hook", Collections.singletonMap("url", null)))
                .hasMessageContaining("needs the member 'url'");
    }
}
