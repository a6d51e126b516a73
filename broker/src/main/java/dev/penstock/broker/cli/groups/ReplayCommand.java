package dev.penstock.broker.cli.groups;

import picocli.CommandLine.Command;

/** Same as {@code groups seek}, under a name that users look for. */
@Command(
        name = "replay",
        description = {
            "Another name for groups seek, which delivers events again.",
            "Receipts from before become invalid."
        },
        footer = {
            "",
            "To replay events without moving a group, create another one: penstock groups create again --at -2h --until -1h",
            "",
            "Example: penstock replay orders-worker --at -15m --dry-run"
        })
public final class ReplayCommand extends SeekCommand {}
