package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.Discards;
import dev.penstock.client.Discards.Discarded;
import dev.penstock.client.Discards.Messages;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code groups discard}. */
@Command(
        name = "discard",
        description = {
            "Removes unacknowledged messages from a group or webhook.",
            "Name one by its offset, or many by a filter and a range. Their events stay in the stream."
        },
        footer = {"", "Example: penstock groups discard workers 4711"})
final class DiscardCommand extends ClientCommand.OfGroup implements Runnable {

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "OFFSET",
            description = "Offset of the message, from groups messages.")
    private @Nullable String offset;

    @Mixin
    private final ChoiceOptions choice = new ChoiceOptions();

    @Mixin
    private final StartPositionOption start = new StartPositionOption();

    @Mixin
    private final UntilOption until = new UntilOption();

    @Option(names = "--dry-run", description = "Count the messages, and change nothing.")
    private boolean dryRun;

    @Mixin
    private final ConfirmOption consent = new ConfirmOption();

    @Override
    public void run() {
        boolean isOfMany = choice.isGiven() || start.given().isPresent() || until.isGiven();
        if (offset == null && isOfMany) {
            discardMany();
        } else if (offset != null && !isOfMany && !dryRun) {
            consent.ask("group '" + group + "' would not deliver its message at offset " + offset + " again");
            session.client().discard(group, offset);
            session.out().println(session.isJson() ? "{\"discarded\":1}" : "discarded 1");
        } else {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected either an OFFSET alone, or at least one of --table, --action, --where, --at and --until",
                    "");
        }
    }

    private void discardMany() {
        Messages messages = messages();
        Discards discards = session.client().discards(group);
        Discarded plan = discards.plan(messages);
        if (dryRun) {
            print("would discard ", plan);
            session.err().println("nothing was changed (--dry-run)");
            return;
        }
        consent.ask("group '" + group + "' would not deliver " + Quantities.count(plan.discarded(), "message")
                + plan.warnings().stream().map(warning -> "; " + warning).collect(Collectors.joining()));
        print("discarded ", discards.discard(messages, plan));
    }

    private Messages messages() {
        Messages all = Messages.matching(choice.tables(), choice.actions(), choice.where());
        Messages begun = start.given()
                .map(position -> all.from(StartPositionOption.parse(position, session, this::stream)))
                .orElse(all);
        return until.position(session, this::stream).map(begun::until).orElse(begun);
    }

    private void print(String verb, Discarded result) {
        session.out().println(session.isJson() ? result.toString() : verb + result.discarded());
        if (result.inFlight() > 0) {
            session.err()
                    .println("consumers have " + result.inFlight()
                            + " more in flight, which a discard removes only if they come back");
        }
        session.warn(result.warnings());
    }

    private String stream() {
        return session.client().group(group).stream();
    }
}
