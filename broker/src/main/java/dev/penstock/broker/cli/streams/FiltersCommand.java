package dev.penstock.broker.cli.streams;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.client.FilterTest;
import dev.penstock.client.GroupSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests filters before a group uses them. */
@Command(
        name = "filters",
        description = "Tests a filter on the newest events of a stream.",
        subcommands = FiltersCommand.Test.class)
public final class FiltersCommand extends ParentCommand {

    @Command(
            name = "test",
            description = "Shows which of the newest events of a stream match a filter.",
            footer = {"", "Example: penstock filters test 'record.amount > 100' --table public.orders --last 500"})
    static final class Test extends ClientCommand implements Runnable {

        @Parameters(
                paramLabel = "EXPRESSION",
                arity = "0..1",
                description =
                        "Filter expression (docs/shape/filters.md). Without it only tables and actions are filtered.")
        private @Nullable String where;

        @Option(
                names = "--stream",
                paramLabel = "NAME",
                description = "Stream. Default: the stream of the default source.")
        private @Nullable String stream;

        @Mixin
        private final EventOptions events = new EventOptions();

        @Option(
                names = "--last",
                paramLabel = "N",
                defaultValue = "1000",
                description = "Number of events to test, 1 to 10,000. Default: ${DEFAULT-VALUE}.")
        private int last = 1_000;

        @Override
        public void run() {
            GroupSpec filter = GroupSpec.named("filter");
            filter = stream == null ? filter : filter.on(stream);
            filter = events.narrow(filter);
            filter = where == null ? filter : filter.matching(where);
            FilterTest result = session.client().testFilter(filter, last);
            session.warn(result.warnings());
            if (session.isJson()) {
                session.out().println(result);
                return;
            }
            for (FilterTest.Match match : result.matches()) {
                session.out().println(TailCommand.line(match.event()));
                if (!match.filterError().isEmpty()) {
                    session.out().println("    failed, so a dead letter: " + match.filterError());
                }
            }
            int delivered = result.matched() + result.failed();
            session.err()
                    .println("matched " + result.matched() + ", not matched " + result.notMatched() + ", failed "
                            + result.failed()
                            + (delivered > result.matches().size()
                                    ? "; the first " + result.matches().size() + " are shown"
                                    : "")
                            + (result.complete() ? "" : "; the time limit was reached before all were tested"));
        }
    }
}
