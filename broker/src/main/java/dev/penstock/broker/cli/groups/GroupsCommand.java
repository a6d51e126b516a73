package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.broker.cli.streams.TransformOptions;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Transform;
import dev.penstock.expressions.settings.GroupSettings;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages consumer groups. */
@Command(
        name = "groups",
        description = "Creates, lists, changes, seeks and deletes consumer groups.",
        subcommands = {
            GroupListCommand.class,
            GroupsCommand.Create.class,
            GroupInspectCommands.Show.class,
            GroupInspectCommands.Messages.class,
            GroupChangeCommands.Update.class,
            GroupChangeCommands.Pause.class,
            GroupChangeCommands.Resume.class,
            GroupChangeCommands.RetryNow.class,
            DiscardCommand.class,
            GroupChangeCommands.AcceptLoss.class,
            SeekCommand.class,
            GroupsCommand.Remove.class
        })
public final class GroupsCommand extends ParentCommand {

    static void print(PrintWriter out, List<GroupInfo> groups) {
        TextTable table = new TextTable("group", "stream", "backlog", "in flight", "delayed", "oldest", "state");
        groups.forEach(group -> table.row(
                group.name(),
                group.stream(),
                BacklogText.of(group),
                group.inFlight(),
                group.delayed(),
                BacklogText.oldest(group),
                group.state() + (group.state().equals("finished") && group.lostAtMost() > 0 ? ", with losses" : "")));
        table.print(out);
    }

    @Command(
            name = "create",
            description = {
                "Creates a group. Does nothing if it exists with the same settings.",
                "Without --at or --after it gets only new events."
            },
            footer = {
                "",
                "Example: penstock groups create big --table public.orders --action insert --where 'record.amount > 100'"
            })
    static final class Create extends ClientCommand implements Runnable {

        @Parameters(paramLabel = "GROUP", description = "Name of the group: letters, digits, hyphens, underscores.")
        private String group = "";

        @Mixin
        private final NewGroupOptions newGroup = new NewGroupOptions();

        @Mixin
        private final UntilOption until = new UntilOption();

        @Mixin
        private final OrderingOption ordering = new OrderingOption();

        @Option(
                names = "--key-column",
                paramLabel = "SCHEMA.TABLE=COLUMN[,COLUMN]",
                description = "Order by these columns instead of the primary key, such as"
                        + " public.orders=customer_id. The table may be a pattern. May be repeated.")
        private Map<String, String> keyColumns = Map.of();

        @Option(
                names = "--pulse",
                description = "Create it for the stream of this name in Prisma Pulse's client. It needs one --table.")
        private boolean pulse;

        @Mixin
        private final SettingOptions settings = SettingOptions.ofGroup(GroupSettings.ALL);

        @Mixin
        private final TransformOptions transform = new TransformOptions.WithFormat();

        @Mixin
        private final NewBackfillOptions backfill = new NewBackfillOptions();

        @Mixin
        @SuppressWarnings("UnusedVariable") // Scripts give --yes, although nothing is asked.
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            PenstockClient client = session.client();
            GroupSpec spec = spec();
            GroupInfo created = newGroup.create(session, () -> client.createGroup(spec));
            if (session.isJson()) {
                session.out().println(created);
            } else {
                print(session.out(), List.of(client.group(group)));
            }
            session.warn(created.warnings());
            if (!pulse) {
                session.err().println("next: penstock receive " + group + " --wait 5s --ack");
            }
        }

        private GroupSpec spec() {
            GroupSpec spec = newGroup.of(group, session).with(transform.with(settings, Transform::none));
            spec = ordering.applyTo(spec);
            spec = until.position(session, () -> newGroup.stream(session))
                    .map(spec::until)
                    .orElse(spec);
            spec = pulse ? spec.forPulse() : spec;
            for (Map.Entry<String, String> column : keyColumns.entrySet()) {
                spec = spec.inOrderOf(column.getKey(), List.of(column.getValue().split(",")));
            }
            return backfill.applyTo(spec);
        }
    }

    @Command(
            name = "delete",
            aliases = {"rm", "remove"},
            description = "Deletes a group with its position, leases and dead letters. The stream keeps its events.")
    static final class Remove extends ClientCommand.OfGroup implements Runnable {

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.requireOfScript(
                    group, "group '" + group + "' would be deleted with its position and its dead letters", "");
            PenstockClient client = session.client();
            GroupInfo found = client.group(group);
            String contents = "its position, " + BacklogText.phrase(found) + " and "
                    + Quantities.count(found.deadLetters(), "dead letter");
            consent.ask("group '" + group + "' would be deleted with " + contents);
            client.deleteGroup(group);
            session.err().println("removed " + group + " with " + contents);
        }
    }
}
