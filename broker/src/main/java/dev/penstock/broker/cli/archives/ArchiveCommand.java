package dev.penstock.broker.cli.archives;

import dev.penstock.broker.cli.common.ParentCommand;
import picocli.CommandLine.Command;

@Command(
        name = "archive",
        description = {
            "Replays, verifies and queries the archive of a stream.",
            "A sink writes the archive: penstock sinks add archive."
        },
        subcommands = {
            FillCommands.Begin.class,
            FillCommands.ListAll.class,
            StoredArchiveCommands.Verify.class,
            StoredArchiveCommands.Sql.class
        })
public final class ArchiveCommand extends ParentCommand {}
