package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Command {@code groups discard}. */
@Command(
        name = "discard",
        description = "Removes one unacknowledged message from a group or webhook. Its event stays in the stream.",
        footer = {"", "Example: penstock groups discard workers 4711"})
final class DiscardCommand extends ClientCommand.OfGroup implements Runnable {

    @Parameters(index = "1", paramLabel = "OFFSET", description = "Offset of the message, from groups messages.")
    private String offset = "";

    @Mixin
    private final ConfirmOption consent = new ConfirmOption();

    @Override
    public void run() {
        consent.ask("group '" + group + "' would not deliver its message at offset " + offset + " again");
        session.client().discard(group, offset);
        session.out().println(session.isJson() ? "{\"discarded\":1}" : "discarded 1");
    }
}
