package dev.penstock.broker.cli.destinations;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.groups.FilterChangeOptions;
import dev.penstock.broker.cli.groups.NewBackfillOptions;
import dev.penstock.broker.cli.groups.NewGroupOptions;
import dev.penstock.broker.cli.groups.OrderingOption;
import dev.penstock.broker.cli.groups.ReviewedUpdate;
import dev.penstock.broker.cli.streams.TransformOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.Transform;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import dev.penstock.expressions.settings.KindSettings;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages webhooks: groups whose messages the cluster sends to HTTP endpoints. */
@Command(
        name = "webhooks",
        description = "Manages webhooks, which send events to HTTP endpoints.",
        subcommands = {
            WebhooksCommand.Add.class,
            WebhooksCommand.Ls.class,
            SharedCommands.Show.class,
            WebhooksCommand.Update.class,
            WebhooksCommand.Test.class,
            SharedCommands.Attempts.class,
            SharedCommands.Pause.class,
            SharedCommands.Resume.class,
            SharedCommands.RetryNow.class,
            WebhooksCommand.RotateSecret.class,
            SharedCommands.Recover.class,
            SharedCommands.Delete.class
        })
public final class WebhooksCommand extends ParentCommand {

    private static void show(Session session, WebhookInfo webhook) {
        SinkTables.show(session, new SinkInfo(webhook.json()));
    }

    @Command(
            name = "add",
            aliases = "create",
            description = {
                "Creates a group whose messages are sent to an endpoint, and shows the signing secret once.",
                "Without --at or --after it gets only new events."
            },
            footer = {"", "Example: penstock webhooks add orders https://example.com/hook --table public.orders"})
    static final class Add extends ClientCommand implements Runnable {

        @Parameters(
                index = "0",
                paramLabel = "WEBHOOK",
                description = "Name for the webhook and its group: letters, digits, hyphens, underscores.")
        private String webhook = "";

        @Parameters(index = "1", paramLabel = "URL", description = "URL of the endpoint, http or https.")
        private String url = "";

        @Mixin
        private final NewGroupOptions newGroup = new NewGroupOptions();

        @Mixin
        private final OrderingOption ordering = new OrderingOption();

        @Mixin
        private final SettingOptions settings = SettingOptions.ofGroup(KindSettings.of(ConsumerKind.WEBHOOK));

        @Mixin
        private final TransformOptions transform = new TransformOptions();

        @Mixin
        private final NewBackfillOptions backfill = new NewBackfillOptions();

        @Mixin
        @SuppressWarnings("UnusedVariable") // Scripts give --yes, although nothing is asked.
        private final ConfirmOption consent = new ConfirmOption();

        @Mixin
        private final EndpointOptions endpoint = new EndpointOptions();

        @Override
        public void run() {
            GroupSpec group = newGroup.of(webhook, session)
                    .with(transform.withFormat(endpoint.formatOfTransform()).with(settings, Transform::none));
            group = ordering.applyTo(group).with(endpoint.generated.update());
            GroupSpec whole = backfill.applyTo(group);
            // Standard input can be read only once.
            Webhooks.Settings given = endpoint.settings(url);
            show(
                    session,
                    newGroup.create(session, () -> session.client().webhooks().create(whole, given)));
            session.err().println("next: penstock webhooks test " + webhook);
        }
    }

    @Command(name = "ls", aliases = "list", description = "Lists all webhooks.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/webhooks"));
            } else {
                SinkTables.list(
                        session,
                        session.client().webhooks().list().stream()
                                .map(one -> new SinkInfo(one.json()))
                                .toList(),
                        true);
            }
        }
    }

    @Command(
            name = "update",
            description =
                    "Changes the given settings or the filter of a webhook. For its transform and retries, use penstock groups update.",
            footer = {"", "Example: penstock webhooks update orders --endpoint https://example.com/new --timeout 5s"})
    static final class Update extends SharedCommands.OfOne implements Runnable {

        private static final String WHICH_URL =
                "--endpoint is the new URL of the endpoint, --url that of a node; see: penstock webhooks update --help";

        @Option(names = "--endpoint", paramLabel = "URL", description = "New URL of the endpoint.")
        private @Nullable String url;

        @Mixin
        private final EndpointOptions endpoint = new EndpointOptions();

        @Mixin
        private final FilterChangeOptions filter = new FilterChangeOptions();

        @Mixin
        private final OrderingOption.OfUpdate ordering = new OrderingOption.OfUpdate();

        @Mixin
        private final ConfirmOption confirm = new ConfirmOption();

        @Mixin
        private final OldValuesOption oldValues = new OldValuesOption();

        @Override
        public void run() {
            endpoint.formatOfTransform().ifPresent(format -> {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        format + " is a format of the group's transform",
                        "run: penstock groups update " + name + " --format " + format);
            });
            Webhooks.Settings settings = endpoint.settings(url);
            GroupUpdate generated = ordering.addTo(endpoint.generated.update());
            if (settings.isNone() && generated.isNone() && !filter.isGiven()) {
                throw new CommandFailed(ExitCode.USAGE, "nothing to change was given", WHICH_URL);
            }
            // An endpoint that is given as --url by mistake would get the key.
            if (url == null && session.urlIsOfNoNode()) {
                throw new CommandFailed(ExitCode.USAGE, "no node of Penstock responds at --url", WHICH_URL);
            }
            ReviewedUpdate reviewed = new ReviewedUpdate(session, confirm, oldValues, name);
            Map<String, Object> further = filter.addTo(generated).toJson();
            show(
                    session,
                    reviewed.send(further, () -> session.client().webhooks().update(name, settings, further)));
        }
    }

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
            Map<String, @Nullable Object> settings = endpoint.settings(url).toJson();
            settings.putAll(endpoint.generated.given());
            if (webhook == null ? url == null : !settings.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "expected either the name of a webhook, or --endpoint and its options", "");
            }
            Webhooks webhooks = session.client().webhooks();
            Webhooks.Tested tested = webhook == null ? webhooks.testEndpoint(settings) : webhooks.test(webhook);
            if (session.isJson()) {
                session.out().println(tested.toJson());
            } else {
                SinkTables.tested(session.out(), tested);
            }
            return tested.ok() ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    @Command(
            name = "rotate-secret",
            description =
                    "Creates a new signing secret, and shows it once. During --overlap requests are signed with both secrets.",
            footer = {"", "Example: penstock webhooks rotate-secret orders --overlap 1h"})
    static final class RotateSecret extends SharedCommands.OfOne implements Runnable {

        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                defaultValue = "24h",
                description = "Time for which the old secret also signs; 0 ends it at once. Default: ${DEFAULT-VALUE}.")
        private Duration overlap = Duration.ofHours(24);

        @Override
        public void run() {
            show(session, session.client().webhooks().rotateSecret(name, overlap));
        }
    }
}
