package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.StartPositionOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Same as {@code groups seek}, under a name that users look for. */
@Command(
        name = "replay",
        description = {
            "Another name for groups seek, which delivers events again.",
            "Receipts from before become invalid."
        },
        footer = {
            "",
            "To replay events without moving a group, create another one: penstock groups create again --start earliest",
            "",
            "Example: penstock replay orders-worker --at -15m --dry-run"
        })
public final class ReplayCommand extends SeekCommand {
}
