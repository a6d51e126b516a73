package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.streams.TransformOptions;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupUpdate;
import dev.penstock.expressions.settings.GroupSettings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Commands {@code groups update|pause|resume|retry-now}. Stateless. */
final class GroupChangeCommands {

    private GroupChangeCommands() {}

    private static void show(Session session, GroupInfo changed) {
        if (session.isJson()) {
            session.out().println(changed);
        } else {
            GroupsCommand.print(session.out(), List.of(session.client().group(changed.name())));
        }
    }

    @Command(
            name = "pause",
            description = "Pauses the deliveries of a group. Messages in flight can still be acknowledged.")
    static final class Pause extends ClientCommand.OfGroup implements Runnable {

        @Override
        public void run() {
            show(session, session.client().pauseGroup(group));
        }
    }

    @Command(name = "resume", description = "Resumes a paused group.")
    static final class Resume extends ClientCommand.OfGroup implements Runnable {

        @Override
        public void run() {
            show(session, session.client().resumeGroup(group));
        }
    }

    @Command(name = "accept-loss", description = "Ends the alert about messages that retention has deleted.")
    static final class AcceptLoss extends ClientCommand.OfGroup implements Runnable {

        @Override
        public void run() {
            long accepted = session.client().alerts().acceptLoss(group);
            session.out()
                    .println(
                            session.isJson()
                                    ? "{\"accepted\":" + accepted + "}"
                                    : accepted == 0
                                            ? group + " has lost no messages"
                                            : "accepted that " + group + " has lost up to " + accepted + " messages");
        }
    }

    @Command(
            name = "retry-now",
            description = "Ends the delays of the messages that wait after a failed delivery.",
            footer = {"", "Example: penstock groups retry-now workers --offset 4711"})
    static final class RetryNow extends ClientCommand.OfGroup implements Runnable {

        @Mixin
        private final RetryOptions retry = new RetryOptions();

        @Override
        public void run() {
            retry.print(session, group, session.client().retryNow(group, retry.offset()));
        }
    }

    @Command(
            name = "update",
            description =
                    "Changes the given settings of a group. A new filter applies to all that the group has not acknowledged yet."
                            + " --transform changes the parts that it names, and options such as --exclude add to the transform.",
            footer = {"", "Example: penstock groups update workers --visibility-timeout 1m"})
    static final class Update extends ClientCommand.OfGroup implements Runnable {

        @Mixin
        private final SettingOptions settings = SettingOptions.ofGroup(GroupSettings.ALL);

        @Mixin
        private final TransformOptions transform = new TransformOptions.OfUpdate();

        @Mixin
        private final FilterChangeOptions filter = new FilterChangeOptions();

        @Mixin
        private final OrderingOption.OfUpdate ordering = new OrderingOption.OfUpdate();

        @Option(
                names = "--message-retention",
                paramLabel = "DURATION",
                description =
                        "For a queue, the age at which a message that nobody has received is deleted. 0 keeps such messages.")
        private @Nullable Duration messageRetention;

        @Mixin
        private final ConfirmOption confirm = new ConfirmOption();

        @Mixin
        private final OldValuesOption oldValues = new OldValuesOption();

        @Override
        public void run() {
            ReviewedUpdate reviewed = new ReviewedUpdate(session, confirm, oldValues, group);
            GroupUpdate given = ordering.addTo(filter.addTo(
                    transform.with(settings, () -> reviewed.present().transform())));
            GroupUpdate update = messageRetention == null ? given : given.keepingMessagesFor(messageRetention);
            if (update.isNone()) {
                throw new CommandFailed(
                        ExitCode.USAGE, "nothing to change was given", "see: penstock groups update --help");
            }
            GroupInfo updated =
                    reviewed.send(update.toJson(), () -> session.client().updateGroup(group, update));
            show(session, updated);
            session.warn(updated.warnings());
        }
    }
}
