package dev.penstock.broker.cli.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.groups.NewBackfillOptions;
import dev.penstock.broker.cli.groups.NewGroupOptions;
import dev.penstock.broker.cli.streams.TransformOptions;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Transform;
import dev.penstock.client.WebhookInfo;
import dev.penstock.client.Webhooks;
import java.util.ArrayList;
import java.util.List;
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
            WebhooksCommand.Show.class,
            WebhooksCommand.Update.class,
            WebhookCommands.Test.class,
            WebhookCommands.Attempts.class,
            WebhookCommands.Pause.class,
            WebhookCommands.Resume.class,
            WebhookCommands.RetryNow.class,
            WebhookCommands.RotateSecret.class,
            WebhookCommands.Recover.class,
            WebhookCommands.Delete.class
        })
public final class WebhooksCommand extends ParentCommand {

    static void print(Session session, List<WebhookInfo> webhooks) {
        WebhookTables.webhooks(session.out(), webhooks);
        for (WebhookInfo one : webhooks) {
            if (!one.reason().isEmpty() && !one.state().equals("disabled")) {
                session.err().println(one.name() + " gets no events: " + one.reason());
            } else if (!one.reason().isEmpty()) {
                session.err().println(one.name() + " is disabled: " + one.reason());
                session.err().println("  when the endpoint works again: penstock webhooks resume " + one.name());
            } else if (!one.failingSince().isEmpty()) {
                session.err()
                        .println(one.name() + " has failed since " + one.failingSince()
                                + ": see penstock webhooks attempts " + one.name());
            }
            if (!one.pausedUntil().isEmpty()) {
                session.err()
                        .println(one.name() + " gets no requests until " + one.pausedUntil() + ", or until"
                                + " penstock webhooks resume " + one.name());
            }
        }
    }

    static void show(Session session, WebhookInfo webhook) {
        if (session.isJson()) {
            session.out().println(webhook);
        } else {
            print(session, List.of(webhook));
        }
        webhook.warnings().forEach(warning -> session.err().println("warning: " + warning));
        if (!webhook.secret().isEmpty()) {
            if (!session.isJson()) {
                session.out().println("signing secret: " + webhook.secret());
            }
            session.err().println("The secret is shown only this time. The endpoint verifies signatures with it.");
        }
    }

    @Command(
            name = "add",
            aliases = "create",
            description = "Creates a group whose messages are sent to an endpoint, and shows the signing secret once.",
            footer = {
                "",
                "Example: penstock webhooks add orders https://example.com/hook --table public.orders --ordering key"
            })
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

        /** Names of the HTTP API. */
        private enum Ordering {
            none,
            key
        }

        @Option(
                names = "--ordering",
                paramLabel = "none|key",
                defaultValue = "none",
                description =
                        "key: send a change only after the earlier changes of its row were accepted. Default: none, but key with --mode rows.")
        private Ordering ordering = Ordering.none;

        @Mixin
        private final SettingOptions settings = SettingOptions.ofGroup(GroupSettings.OF_WEBHOOKS);

        @Mixin
        private final TransformOptions transform = new TransformOptions();

        @Mixin
        private final NewBackfillOptions backfill = new NewBackfillOptions();

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Mixin
        private final EndpointOptions endpoint = new EndpointOptions();

        @Mixin
        private final SettingOptions routes = SettingOptions.ofWebhook();

        @Override
        public void run() {
            GroupSpec group = newGroup.of(webhook)
                    .with(transform.withFormat(endpoint.formatOfTransform()).with(settings, Transform::none));
            group = (ordering == Ordering.key ? group.inOrder() : group).with(routes.update());
            group = backfill.applyTo(group, session, consent);
            show(session, session.client().webhooks().create(group, endpoint.settings(url)));
            session.err().println("next: penstock webhooks test " + webhook);
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists all webhooks.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            if (session.isJson()) {
                session.out().println(session.client().json("/v1/webhooks"));
            } else {
                print(session, session.client().webhooks().list());
            }
        }
    }

    @Command(name = "show", description = "Shows a webhook with its settings.")
    static final class Show extends OfWebhook implements Runnable {

        @Override
        public void run() {
            WebhookInfo shown = session.client().webhooks().show(webhook);
            if (session.isJson()) {
                session.out().println(shown);
                return;
            }
            TextTable table = new TextTable("property", "value");
            shown.json().properties().forEach(one -> table.row(one.getKey().replace('_', ' '), text(one.getValue())));
            table.print(session.out());
        }

        private static String text(JsonNode value) {
            if (value.isContainerNode()) {
                List<String> items = new ArrayList<>();
                if (value.isArray()) {
                    value.forEach(item -> items.add(item.asText()));
                }
                value.properties()
                        .forEach(one -> items.add(one.getKey().replace('_', ' ') + " "
                                + one.getValue().asText()));
                return String.join(", ", items);
            }
            return value.isNull() ? "" : value.asText();
        }
    }

    @Command(
            name = "update",
            description =
                    "Changes the given settings of the endpoint. For filter and retries, use penstock groups update.",
            footer = {"", "Example: penstock webhooks update orders --endpoint https://example.com/new --timeout 5s"})
    static final class Update extends OfWebhook implements Runnable {

        private static final String WHICH_URL =
                "--endpoint is the new URL of the endpoint, --url that of a node; see: penstock webhooks update --help";

        @Option(names = "--endpoint", paramLabel = "URL", description = "New URL of the endpoint.")
        private @Nullable String url;

        @Mixin
        private final EndpointOptions endpoint = new EndpointOptions();

        @Mixin
        private final SettingOptions routes = SettingOptions.ofWebhook();

        @Override
        public void run() {
            endpoint.formatOfTransform().ifPresent(format -> {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        format + " is a format of the group's transform",
                        "run: penstock groups update " + webhook + " --format " + format);
            });
            Webhooks.Settings settings = endpoint.settings(url);
            if (settings.isNone() && routes.given().isEmpty()) {
                throw new CommandFailed(ExitCode.USAGE, "nothing to change was given", WHICH_URL);
            }
            // An endpoint that is given as --url by mistake would get the key.
            if (url == null && session.urlIsOfNoNode()) {
                throw new CommandFailed(ExitCode.USAGE, "no node of Penstock responds at --url", WHICH_URL);
            }
            WebhooksCommand.show(session, session.client().webhooks().update(webhook, settings, routes.given()));
        }
    }

    /** Command for one webhook. */
    abstract static class OfWebhook extends ClientCommand {

        @Parameters(index = "0", paramLabel = "WEBHOOK", description = "Name of the webhook.")
        String webhook = "";
    }
}
