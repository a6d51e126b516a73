package dev.penstock.broker.cli.destinations;

import dev.penstock.base.kinds.Ability;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.groups.NewBackfillOptions;
import dev.penstock.broker.cli.groups.NewGroupOptions;
import dev.penstock.broker.cli.groups.OrderingOption;
import dev.penstock.broker.cli.streams.TransformOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Sinks;
import dev.penstock.client.Transform;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code sinks add}, which has a subcommand for each type of sink. */
@Command(
        name = "add",
        aliases = "create",
        synopsisSubcommandLabel = "TYPE",
        commandListHeading = "Types:%n",
        description = {
            "Tests a destination, and creates a sink that writes to it.",
            "Without --at or --after an archive begins with the earliest event, and any other sink with the next one."
        })
final class AddSinkCommand extends ParentCommand {

    /** An archive takes --table, with which it says that it gets all tables. */
    private static final List<String> FILTER_OPTIONS = List.of("--action", "--where");

    @Spec
    void addTypes(CommandSpec spec) {
        SinkTypes.ALL.forEach(type -> spec.addSubcommand(type.name(), of(type)));
    }

    static CommandLine of(SinkType type) {
        CommandLine line = new CommandLine(new OfType(type));
        line.getCommandSpec().usageMessage().description(type.description().replace("%", "%%"));
        if (!type.kind().can(Ability.FILTER)) {
            FILTER_OPTIONS.forEach(name -> hide(line.getCommandSpec(), name));
        }
        return line;
    }

    /** The option is still parsed, so that the user gets the leader's refusal, which says what to do. */
    private static void hide(CommandSpec spec, String name) {
        OptionSpec option = spec.findOption(name);
        spec.remove(option).addOption(option.toBuilder().hidden(true).build());
    }

    @Command
    static final class OfType extends ClientCommand implements Callable<Integer> {

        private final SinkType type;

        @Parameters(
                index = "0",
                paramLabel = "SINK",
                description = "Name for the sink and its group: letters, digits, hyphens, underscores.")
        private String sink = "";

        @Mixin
        private final SettingOptions settings;

        @Mixin
        private final NewGroupOptions newGroup = new NewGroupOptions();

        @Mixin
        private final OrderingOption ordering = new OrderingOption();

        @Mixin
        private final SettingOptions groupSettings;

        @Mixin
        private final TransformOptions transform = new TransformOptions.WithFormat();

        @Mixin
        private final NewBackfillOptions backfill = new NewBackfillOptions();

        @Mixin
        @SuppressWarnings("UnusedVariable") // Scripts give --yes, although nothing is asked.
        private final ConfirmOption consent = new ConfirmOption();

        @Option(names = "--no-test", description = "Create the sink without testing its destination first.")
        private boolean skipsTest;

        @Option(names = "--dry-run", description = "Only test the destination, and create nothing.")
        private boolean onlyTests;

        OfType(SinkType type) {
            this.type = type;
            // The option --format is that of the transform, which has every format of a webhook too.
            this.settings = SettingOptions.ofSink(
                    type.allSettings().stream().filter(setting -> !setting.equals(EndpointSettings.FORMAT)));
            this.groupSettings = SettingOptions.ofGroup(type.groupSettings());
        }

        @Override
        public Integer call() {
            GroupSpec group = ordering.applyTo(newGroup.of(sink, session, type.defaultStart())
                    .with(transform.with(groupSettings, Transform::none)));
            // Standard input can be read only once.
            Map<String, Object> given = settings.given();
            Sinks sinks = session.client().sinks();
            if (onlyTests) {
                return SinksCommand.Test.print(session, sinks.test(group, type.name(), given));
            }
            // A test of all tables could fail before the leader has asked for their names.
            if (!skipsTest && !newGroup.lacksTables()) {
                Sinks.Tested tested = sinks.test(group, type.name(), given);
                require(tested);
                SinkTables.warn(session, tested);
            }
            SinkTables.show(
                    session, newGroup.create(session, () -> sinks.create(backfill.applyTo(group), type.name(), given)));
            return ExitCode.OK;
        }

        private static void require(Sinks.Tested tested) {
            if (!tested.ok()) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        SinkTables.plain("the leader cannot use " + tested.destination() + ": " + tested.failure()),
                        "nothing was saved; to create the sink all the same, add --no-test");
            }
        }
    }
}
