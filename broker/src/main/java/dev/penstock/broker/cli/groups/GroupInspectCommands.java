package dev.penstock.broker.cli.groups;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.Event;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupMessages;
import dev.penstock.client.PenstockClient;
import dev.penstock.expressions.settings.GroupSettings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands {@code groups show|messages}, which show why a group makes no progress. Stateless. */
final class GroupInspectCommands {

    private GroupInspectCommands() {}

    @Command(name = "show", description = "Shows the settings and the state of a group.")
    static final class Show extends ClientCommand.OfGroup implements Runnable {

        @Override
        public void run() {
            GroupInfo found = session.client().group(group);
            if (session.isJson()) {
                session.out().println(found);
            } else {
                print(found);
            }
            session.warn(found.warnings());
        }

        private void print(GroupInfo group) {
            TextTable table = new TextTable("property", "value")
                    .row("group", group.name())
                    .row("stream", group.stream())
                    .row("state", group.state())
                    .row("delivery", group.delivery())
                    .row("ordering", group.ordering());
            if (can(group, Ability.FILTER)) {
                table.row("mode", group.mode())
                        .row("tables", tables(group))
                        .row("actions", group.actions().isEmpty() ? "all" : String.join(", ", group.actions()))
                        .row("where", where(group));
            }
            table.row("visibility timeout", group.visibilityTimeout())
                    .row("low watermark", group.floor())
                    .row("read position", group.scan())
                    .row("backlog", BacklogText.of(group))
                    .row("in flight", group.inFlight())
                    .row("delayed", group.delayed())
                    .row("ready", group.ready())
                    .row("blocked keys", group.parked());
            if (can(group, Ability.DEAD_LETTERS) || group.deadLetters() > 0) {
                table.row("max deliveries", group.maxDeliveries() == 0 ? "unlimited" : group.maxDeliveries())
                        .row("dead letter group", group.deadLetterGroup())
                        .row("deliveries exhausted", group.dying())
                        .row("dead letters", group.deadLetters())
                        .row("oldest dead letter", group.oldestDeadLetter());
            }
            table.row("retention", group.retention())
                    .row("lost to it at most", group.lostAtMost())
                    .row("filter failures", group.filterFailures())
                    .row("oldest unsettled", BacklogText.oldest(group));

            addOptional(table, group);
            ReplayProgress.addTo(table, session, group.json());
            table.print(session.out());
        }

        private static void addOptional(TextTable table, GroupInfo group) {
            if (group.json().has("kind")) {
                table.row("kind", group.json().path("kind").asText());
            }
            if (!group.until().isEmpty()) {
                table.row("ends before", group.until());
            }
            JsonNode limit = group.json().at("/activity/limited_by");
            if (limit.isTextual()) {
                table.row("limited by", limit.asText());
            }
            for (Setting<?> setting : GroupSettings.FURTHER) {
                JsonNode value = group.json().path(setting.name());
                if (!value.isMissingNode() && !value.isNull()) {
                    table.row(
                            setting.name().replace('_', ' '),
                            value.isContainerNode() ? value.toString() : value.asText());
                }
            }
        }

        private static boolean can(GroupInfo group, Ability ability) {
            return group.json()
                    .path("abilities")
                    .valueStream()
                    .anyMatch(one -> one.asText().equals(ability.word()));
        }

        private static String where(GroupInfo group) {
            String where = group.where().replaceAll("\\s+", " ");
            return group.missingColumns().isEmpty()
                    ? where
                    : where + " (not published: " + String.join(", ", group.missingColumns()) + ")";
        }

        private static String tables(GroupInfo group) {
            String all = group.tables().isEmpty() ? "all" : String.join(", ", group.tables());
            return group.unpublishedTables().isEmpty()
                    ? all
                    : all + " (not published: " + String.join(", ", group.unpublishedTables()) + ")";
        }
    }

    @Command(
            name = "messages",
            description = "Lists the unacknowledged messages of a group, or its blocked rows, without leasing them.",
            footer = {"", "Example: penstock groups messages workers --state blocked"})
    static final class Messages extends ClientCommand.OfGroup implements Runnable {

        private static final int PAGE_ITEMS = 1_000;

        @Option(
                names = "--state",
                paramLabel = "STATE",
                description =
                        "List only messages that are in_flight, delayed, ready or dying; with dead the dead letters, with"
                                + " blocked the rows that wait in an ordered group. Default: all unacknowledged messages.")
        private @Nullable String state;

        @Option(names = "--offset", paramLabel = "OFFSET", description = "First offset to list. Default: the lowest.")
        private @Nullable String offset;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "100",
                description = "Maximum number of messages or rows. Default: ${DEFAULT-VALUE}.")
        private int limit = 100;

        @Option(names = "--events", description = "Show the primary keys of the events, with -o json the whole events.")
        private boolean events;

        @Override
        public void run() {
            if (limit < 1) {
                throw new CommandFailed(ExitCode.USAGE, "expected --limit 1 or more, but got " + limit, "");
            }
            PenstockClient client = session.client();
            state = state == null ? null : TraceCommand.inApi(state);
            List<GroupMessages.Unsettled> messages = new ArrayList<>();
            List<GroupMessages.Parked> parked = new ArrayList<>();
            String from = offset;
            do {
                int left = limit - messages.size() - parked.size();
                GroupMessages page = client.messages(group, state, from, Math.min(PAGE_ITEMS, left), events);
                messages.addAll(page.messages());
                parked.addAll(page.parked());
                from = page.next().orElse(null);
            } while (from != null && messages.size() + parked.size() < limit);
            if (session.isJson()) {
                if ("parked".equals(state)) {
                    session.printPage("parked", parked, from);
                } else {
                    session.printPage("messages", messages, from);
                }
            } else if ("parked".equals(state)) {
                printBlocked(parked);
            } else {
                printMessages(messages);
            }
            if (from != null) {
                session.err().println("there is more: --offset " + from);
            }
        }

        private void printMessages(List<GroupMessages.Unsettled> messages) {
            TextTable table = new TextTable("offset", "state", "deliveries", "ends in", "action", "table")
                    .below("key", "last error");
            messages.forEach(message -> table.row(
                    message.offset(),
                    message.state() + (message.replay() ? " (replay)" : ""),
                    message.deliveryCount(),
                    message.endsIn(),
                    message.action(),
                    message.table(),
                    message.event().map(event -> Event.text(event.key())).orElse(""),
                    message.lastError()));
            table.print(session.out());
        }

        private void printBlocked(List<GroupMessages.Parked> keys) {
            TextTable table = new TextTable("waits from", "why", "blocked by", "state", "deliveries", "ends in")
                    .below("table", "key", "last error");
            keys.forEach(key -> table.row(
                    key.offset(),
                    key.why(),
                    key.blockedBy().map(GroupMessages.Unsettled::offset).orElse(""),
                    key.blockedBy().map(GroupMessages.Unsettled::state).orElse(""),
                    key.blockedBy().map(one -> one.deliveryCount() + "x").orElse(""),
                    key.blockedBy().map(GroupMessages.Unsettled::endsIn).orElse(""),
                    key.table(),
                    key.event().map(event -> Event.text(event.key())).orElse(key.keyHash()),
                    key.blockedBy().map(GroupMessages.Unsettled::lastError).orElse("")));
            table.print(session.out());
        }
    }
}
