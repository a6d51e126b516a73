package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.streams.TailCommand;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.ItemResult;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.Settled;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Receives messages once, to test a group by hand. */
@Command(
        name = "receive",
        description = {
            "Receives messages of a group once, and prints them.",
            "Without --ack they are delivered again after their visibility timeout."
        },
        footer = {"", "Example: penstock receive workers --max 10 --wait 5s --ack"})
public final class ReceiveCommand extends ClientCommand.OfGroup implements Runnable {

    @Option(
            names = "--max",
            paramLabel = "N",
            defaultValue = "10",
            description = "Maximum number of messages, 1 to 1,000. Default: ${DEFAULT-VALUE}.")
    private int max = 10;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "0",
            description = "Time to wait for the first message. Default: 0.")
    private Duration waitTime = Duration.ZERO;

    @Option(
            names = "--visibility-timeout",
            paramLabel = "DURATION",
            description = "Time for which the messages are leased. Default: the setting of the group.")
    private @Nullable Duration visibilityTimeout;

    @Option(names = "--ack", description = "Acknowledge the messages after they are printed.")
    private boolean ack;

    @Override
    public void run() {
        PenstockClient client = session.client();
        ReceiveOptions options = ReceiveOptions.upTo(max).waiting(waitTime);
        if (visibilityTimeout != null) {
            options = options.visibleAfter(visibilityTimeout);
        }
        Received received = client.receive(group, options);
        List<String> receipts = received.receipts();
        int printed = print(received.messages());
        if (receipts.isEmpty()) {
            session.err().println("no message" + reason(client.group(group)));
        }
        if (printed < receipts.size()) {
            client.release(group, receipts.subList(printed, receipts.size()));
        }
        if (ack && printed > 0) {
            settle(client, receipts.subList(0, printed));
        }
    }

    /** Returns how many messages were printed before the output failed, as a closed pipe does. */
    private int print(List<Message> messages) {
        PrintWriter out = session.out();
        int printed = 0;
        for (Message message : messages) {
            out.println(session.isJson() ? message.toJson() : line(message));
            if (out.checkError()) {
                break;
            }
            printed++;
        }
        return printed;
    }

    private static String reason(GroupInfo group) {
        if (group.state().equals("paused")) {
            return ": the group is paused; resume it with penstock groups resume " + group.name();
        }
        if (group.state().equals("finished")) {
            return ": the group has finished, because it ends before the offset " + group.until();
        }
        return group.inFlight() + group.delayed() == 0
                ? ""
                : ": " + group.inFlight() + " in flight, " + group.delayed() + " delayed; see penstock groups messages "
                        + group.name();
    }

    private void settle(PenstockClient client, List<String> receipts) {
        Settled settled = client.ack(group, receipts);
        long lost = settled.results().stream().filter(result -> !result.ok()).count();
        session.err()
                .println("acked " + (settled.results().size() - lost) + " of "
                        + settled.results().size());
        if (lost > 0) {
            throw new CommandFailed(
                    ExitCode.CONFLICT,
                    lost + " messages could not be acked ("
                            + settled.results().stream()
                                    .map(ItemResult::error)
                                    .filter(error -> !error.isEmpty())
                                    .findFirst()
                                    .orElse("unknown")
                            + ")",
                    "they are delivered again; use a longer --visibility-timeout");
        }
    }

    private static String line(Message message) {
        // A transform can give the message any other form.
        boolean isNative = message.event().metadata().has("commit_timestamp")
                && message.event().json().has("record");
        return message.deliveryCount()
                + (message.replay() ? "x  replay  " : "x  ")
                + (isNative ? TailCommand.line(message.event()) : message.event());
    }
}
