package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.streams.TailCommand;
import dev.penstock.client.EventTrace;
import dev.penstock.client.GroupMessages;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StreamInfo;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the state of one event in each group. */
@Command(
        name = "trace",
        description = {
            "Shows the state of an event in each group.",
            "Also shows its position at the source and in the log."
        },
        footer = {
            "",
            "States: in_flight, delayed, ready, dying, dead, blocked (by an earlier event of its row), ahead (not"
                    + " read yet), not_matched (by the current filter), before_start, settled, unknown.",
            "",
            "Example: penstock trace 01J5BCFR8F8DBJDXAQ5YJPZ6VY"
        })
public final class TraceCommand extends ClientCommand implements Runnable {

    private static final int NOT_FOUND = 404;

    @Parameters(paramLabel = "EVENT", description = "Id of the event (a ULID, or the MessageId of SQS), or its offset.")
    private String event = "";

    @Option(
            names = "--stream",
            paramLabel = "NAME",
            description = "Stream of the event. Default: searches all streams.")
    private String stream = "";

    @Option(names = "--group", paramLabel = "GROUP", description = "Show only this group.")
    private @Nullable String onlyGroup;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            split = ",",
            description = "Show only groups in this state; may be repeated.")
    private List<String> states = List.of();

    @Override
    public void run() {
        EventTrace trace = find(session.client());
        if (session.isJson()) {
            session.out().println(trace);
        } else {
            print(trace);
        }
    }

    private EventTrace find(PenstockClient client) {
        if (!stream.isEmpty()) {
            return trace(client, stream);
        }
        List<String> streams = TailCommand.defaults(client.streams()).stream()
                .map(StreamInfo::name)
                .toList();
        if (streams.size() > 1 && event.matches("[0-9]{1,19}")) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected --stream with an offset, because there are several streams",
                    "name one of " + String.join(", ", streams) + " with --stream");
        }
        for (int i = 0; i < streams.size() - 1; i++) {
            try {
                return trace(client, streams.get(i));
            } catch (PenstockException failure) {
                if (failure.status() != NOT_FOUND) {
                    throw failure;
                }
            }
        }
        if (streams.isEmpty()) {
            throw new CommandFailed(ExitCode.NOT_FOUND, "there is no stream yet", "penstock status shows the source");
        }
        return trace(client, streams.get(streams.size() - 1));
    }

    private EventTrace trace(PenstockClient client, String in) {
        return client.search(in)
                .trace(
                        event,
                        onlyGroup,
                        states.stream().map(TraceCommand::inApi).toList());
    }

    /** The HTTP API calls a blocked message parked. */
    static String inApi(String state) {
        return state.equals("blocked") ? "parked" : state;
    }

    private void print(EventTrace trace) {
        new TextTable("property", "value")
                .row("event", trace.id())
                .row("stream", trace.stream())
                .row("offset", trace.offset())
                .row("action", trace.action())
                .row("table", trace.table())
                .row("epoch", trace.epoch())
                .row("commit lsn", trace.commitLsn())
                .row("commit ordinal", trace.commitOrdinal())
                .row("committed", trace.committedAt())
                .row("appended", trace.appendedAt())
                .row("raft index", trace.logIndex())
                .print(session.out());
        session.out().println();
        TextTable groups = new TextTable("group", "state", "deliveries", "ends in", "why")
                .below("last delivered", "behind", "last error", "not selected", "condition", "filter error", "doubt");
        trace.groups()
                .forEach(group -> groups.row(
                        group.group(),
                        group.state().equals("parked") ? "blocked" : group.state(),
                        deliveries(group),
                        group.endsIn(),
                        group.why(),
                        group.lastDeliveredAt(),
                        group.blockedBy().map(GroupMessages.Unsettled::offset).orElse(""),
                        group.lastError(),
                        group.mismatch(),
                        group.unmetCondition(),
                        group.filterError(),
                        group.doubt()));
        groups.print(session.out());
    }

    /** Only messages and dead letters have a count. The group keeps nothing of an event that it has settled or passed. */
    private static String deliveries(EventTrace.InGroup group) {
        if (group.json().has("delivery_count")) {
            return Integer.toString(group.deliveryCount());
        }
        return Set.of("parked", "ahead").contains(group.state()) ? "0" : "";
    }
}
