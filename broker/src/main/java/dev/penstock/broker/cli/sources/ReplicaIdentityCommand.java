package dev.penstock.broker.cli.sources;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.features.sources.OldValuesCost;
import dev.penstock.client.Databases;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code sources replica-identity}. */
@Command(
        name = "replica-identity",
        description = {
            "Gives tables REPLICA IDENTITY FULL, so that their updates and deletes have all old values.",
            "Postgres then writes the whole old row to the WAL for each update and delete.",
            "The source remembers the tables, and does the same for their later partitions."
        },
        footer = {"", "Example: penstock sources replica-identity --table public.orders"})
final class ReplicaIdentityCommand extends ClientCommand.OfDefaultSource implements Runnable {

    @Option(
            names = "--table",
            required = true,
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description = "Table to change, with its partitions. May be repeated.")
    private List<String> tables = List.of();

    @Option(names = "--dry-run", description = "Print the statements and their cost, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--remove",
            description =
                    "Undo this: forget the tables, and give them the default replica identity where that is safe.")
    private boolean remove;

    @Mixin
    private final SourceTableCommands.OtherRole as = new SourceTableCommands.OtherRole();

    @Override
    public void run() {
        Databases databases = session.client().sources().databases();
        Databases.Account account = as.account(session);
        Databases.FullIdentity result = remove
                ? databases.removeFullIdentity(source(), tables, account, dryRun)
                : databases.setFullIdentity(source(), tables, account, dryRun);
        if (session.isJson()) {
            session.out()
                    .println(JsonNodeFactory.instance
                            .objectNode()
                            .putPOJO("statements", result.statements())
                            .put("applied", result.applied())
                            .put("cost", result.cost())
                            .put("needs_owner", result.needsOwner()));
        } else {
            SourceTableCommands.print(
                    session,
                    result.statements(),
                    result.cost()
                            + (dryRun && result.needsOwner()
                                    ? " The source's role may not run this, so the owner of the tables must."
                                    : ""),
                    dryRun,
                    remove
                            ? ("No replica identity changes. " + result.cost()).strip()
                            : "these tables have REPLICA IDENTITY FULL already"
                                    + (result.cost().endsWith(OldValuesCost.NOT_REMEMBERED)
                                            ? ". " + OldValuesCost.NOT_REMEMBERED
                                            : ""));
        }
    }
}
