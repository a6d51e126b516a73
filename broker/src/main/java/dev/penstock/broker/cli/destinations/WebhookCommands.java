package dev.penstock.broker.cli.destinations;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.destinations.WebhooksCommand.OfWebhook;
import dev.penstock.broker.cli.groups.RetryOptions;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands {@code webhooks test|attempts|pause|resume|retry-now|rotate-secret|recover|delete}. Stateless. */
final class WebhookCommands {

    private static final String TIMES = "a time (2026-11-21T10:00:00Z or -2h)";

    private WebhookCommands() {}

    @Command(
            name = "test",
            description = "Sends a test event to a webhook, or to a URL that is not saved, and shows the response.",
            footer = {
                "",
                "Example: penstock webhooks test --endpoint https://example.com/hook --header 'authorization: @token.txt'"
            })
    static final class Test extends ClientCommand implements Callable<Integer> {

        @Parameters(index = "0", arity = "0..1", paramLabel = "WEBHOOK", description = "Name of the webhook.")
        private @Nullable String webhook;

        @Option(
                names = "--endpoint",
                paramLabel = "URL",
                description = "Endpoint to test instead, with the options below.")
        private @Nullable String url;

        @Mixin
        private final EndpointOptions endpoint = new EndpointOptions();

        @Override
        public Integer call() {
            Webhooks.Settings settings = endpoint.settings(url);
            if (webhook == null ? url == null : !settings.isNone()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "expected either the name of a webhook, or --endpoint and its options", "");
            }
            Webhooks webhooks = session.client().webhooks();
            Webhooks.Tested tested = webhook == null ? webhooks.testEndpoint(settings) : webhooks.test(webhook);
            if (session.isJson()) {
                session.out().println(tested.toJson());
            } else {
                WebhookTables.tested(session.out(), tested);
            }
            return tested.ok() ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    @Command(
            name = "attempts",
            description = "Lists the last requests of the current leader, newest first.",
            footer = {"", "Example: penstock webhooks attempts orders --event 01J5BCFR8F8DBJDXAQ5YJPZ6VY"})
    static final class Attempts extends OfWebhook implements Runnable {

        @Option(names = "--event", paramLabel = "ID", description = "List only requests with this event.")
        private @Nullable String event;

        @Override
        public void run() {
            List<Webhooks.Attempt> attempts = session.client().webhooks().attempts(webhook, event);
            if (session.isJson()) {
                session.out().println(Webhooks.Attempt.toJson(attempts));
            } else {
                WebhookTables.attempts(session.out(), attempts);
            }
        }
    }

    @Command(name = "pause", description = "Pauses a webhook.")
    static final class Pause extends OfWebhook implements Runnable {

        @Override
        public void run() {
            WebhooksCommand.show(session, session.client().webhooks().pause(webhook));
        }
    }

    @Command(name = "resume", description = "Resumes a webhook, and sends the events that wait for a retry at once.")
    static final class Resume extends OfWebhook implements Runnable {

        @Override
        public void run() {
            WebhooksCommand.show(session, session.client().webhooks().resume(webhook));
        }
    }

    @Command(
            name = "retry-now",
            description = "Sends the events that wait after a failed request at once.",
            footer = {"", "Example: penstock webhooks retry-now orders --offset 4711"})
    static final class RetryNow extends OfWebhook implements Runnable {

        @Mixin
        private final RetryOptions retry = new RetryOptions();

        @Override
        public void run() {
            retry.print(session, webhook, session.client().webhooks().retryNow(webhook, retry.offset()));
        }
    }

    @Command(
            name = "rotate-secret",
            description =
                    "Creates a new signing secret, and shows it once. During --overlap requests are signed with both secrets.",
            footer = {"", "Example: penstock webhooks rotate-secret orders --overlap 1h"})
    static final class RotateSecret extends OfWebhook implements Runnable {

        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                defaultValue = "24h",
                description = "Time for which the old secret also signs; 0 ends it at once. Default: ${DEFAULT-VALUE}.")
        private Duration overlap = Duration.ofHours(24);

        @Override
        public void run() {
            WebhooksCommand.show(session, session.client().webhooks().rotateSecret(webhook, overlap));
        }
    }

    @Command(
            name = "redrive",
            aliases = "recover",
            description = "Sends dead letters again, from a given time on.",
            footer = {"", "Example: penstock webhooks redrive orders --since 2026-11-21T10:00:00Z"})
    static final class Recover extends OfWebhook implements Runnable {

        @Option(
                names = "--since",
                paramLabel = "TIME",
                required = true,
                description = "Earliest time of the last failure: " + TIMES + ".")
        private String since = "";

        @Override
        public void run() {
            long redriven = session.client().webhooks().recover(webhook, StartPositionOption.time(since, TIMES));
            session.out()
                    .println(
                            session.isJson()
                                    ? "{\"redriven\":" + redriven + ",\"next\":null}"
                                    : "redriven " + redriven);
        }
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description = "Deletes a webhook with its group.")
    static final class Delete extends OfWebhook implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.require(
                    webhook,
                    "webhook '" + webhook + "' would be deleted with its unsent messages and its dead letters",
                    "");
            Webhooks webhooks = session.client().webhooks();
            WebhookInfo found = webhooks.show(webhook);
            webhooks.delete(webhook);
            session.err().println("deleted " + webhook + " with " + contents(found));
        }

        private static String contents(WebhookInfo webhook) {
            long waiting = webhook.inFlight() + webhook.delayed();
            return "its group and signing secret (backlog: " + webhook.backlog() + ", in flight or delayed: " + waiting
                    + ", dead letters: " + webhook.deadLetters() + ")";
        }
    }
}
