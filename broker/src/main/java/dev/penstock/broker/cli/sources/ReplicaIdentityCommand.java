package dev.penstock.broker.cli.sources;

import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Command;
import dev.penstock.client.Databases;
import dev.penstock.broker.cli.common.ClientCommand;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
/** Command {@code sources replica-identity}. */
@Command(
        name = "replica-identity",
        description = {
            "Gives tables REPLICA IDENTITY FULL, so that their updates and deletes have all old values.",
            "Postgres then writes the whole old row to the WAL for each update and delete."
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

    @Mixin
    private final SourceTableCommands.OtherRole as = new SourceTableCommands.OtherRole();

    @Override
    public void run() {
        Databases.FullIdentity result = session.client()
                .sources()
                .databases()
                .setFullIdentity(source(), tables, as.account(session), dryRun);
        if (session.isJson()) {
            session.out().println(JsonNodeFactory.instance.pojoNode(result));
        } else {
            SourceTableCommands.print(
                    session,
                    result.statements(),
                    result.cost(),
                    dryRun,
                    "these tables have REPLICA IDENTITY FULL already");
        }
    }
}
