package dev.penstock.broker.cli.deadletters;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.streams.EventOptions;
import dev.penstock.client.DeadLetters;
import dev.penstock.client.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, redrives and deletes the dead letters of a group. */
@Command(
        name = "dead-letters",
        description = "Lists, redrives and deletes the dead letters of a group.",
        subcommands = {
            DeadLettersCommand.ListLetters.class,
            DeadLettersCommand.Show.class,
            DeadLettersCommand.Redrive.class,
            DeadLettersCommand.Purge.class
        })
public final class DeadLettersCommand extends ParentCommand {

    private static final int PAGE_LETTERS = 1_000;

    /** Limit of one request, for a redrive or a deletion. */
    private static final int MAX_CHANGED = 10_000;

    private static void checkPositive(String option, int value) {
        if (value < 1) {
            throw new CommandFailed(ExitCode.USAGE, "expected " + option + " 1 or more, but got " + value, "");
        }
    }

    /** The bound of a redrive or a purge. */
    static final class DiedUntilOption {

        @Option(
                names = "--died-until",
                paramLabel = "TIME",
                description = "Spare the dead letters that have died after this time, such as 2026-11-21T10:00:00Z.")
        private @Nullable Instant time;

        DeadLetters limit(DeadLetters all) {
            return time == null ? all : all.diedUntil(time);
        }
    }

    @Command(
            name = "ls",
            aliases = "list",
            description = "Lists the dead letters of a group, oldest first.",
            footer = {"", "Example: penstock dead-letters ls orders-worker --events"})
    static final class ListLetters extends ClientCommand.OfGroup implements Runnable {

        @Option(
                names = "--offset",
                paramLabel = "NUMBER",
                description = "First dead letter to list. Default: the oldest, or the newest.")
        private @Nullable String offset;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "100",
                description = "Maximum number of dead letters. Default: ${DEFAULT-VALUE}.")
        private int limit = 100;

        @Option(names = "--events", description = "Show the primary keys of the events, with -o json the whole events.")
        private boolean events;

        @Option(names = "--newest-first", description = "List from new to old.")
        private boolean newestFirst;

        @Option(
                names = "--search",
                paramLabel = "TEXT",
                description = "List only those whose last error, table or row contains this text, in any case.")
        private @Nullable String search;

        @Override
        public void run() {
            checkPositive("--limit", limit);
            DeadLetters deadLetters = session.client().deadLetters(group);
            List<DeadLetters.Letter> letters = new ArrayList<>();
            String from = offset;
            do {
                int wanted = Math.min(PAGE_LETTERS, limit - letters.size());
                DeadLetters.Page page = page(deadLetters, from, wanted);
                letters.addAll(page.letters());
                from = page.next().orElse(null);
            } while (from != null && letters.size() < limit);
            if (session.isJson()) {
                session.printPage("dead_letters", letters, from);
            } else {
                print(letters);
            }
            if (from != null) {
                session.err().println("there is more: --offset " + from);
            }
        }

        private DeadLetters.Page page(DeadLetters deadLetters, @Nullable String from, int wanted) {
            if (search != null) {
                return deadLetters.search(search, from, wanted, newestFirst);
            }
            return newestFirst
                    ? deadLetters.listNewestFirst(from, wanted, events)
                    : deadLetters.list(from, wanted, events);
        }

        private void print(List<DeadLetters.Letter> letters) {
            TextTable table =
                    new TextTable("number", "died", "deliveries", "action", "table").below("key", "last error");
            letters.forEach(letter -> table.row(
                    letter.number(),
                    Quantities.time(letter.diedAt()),
                    letter.deliveryCount(),
                    letter.action() + (letter.replay() ? " (replay)" : ""),
                    letter.table(),
                    letter.event().map(event -> Event.text(event.key())).orElse(""),
                    letter.lastError()));
            table.print(session.out());
        }
    }

    @Command(
            name = "show",
            description = "Shows one dead letter with its event.",
            footer = {"", "Example: penstock dead-letters show orders-worker 7"})
    static final class Show extends ClientCommand.OfGroup implements Runnable {

        @Parameters(
                index = "1",
                paramLabel = "NUMBER",
                description = "Number of the dead letter, from dead-letters ls.")
        private String number = "";

        @Override
        public void run() {
            DeadLetters.Letter letter = session.client().deadLetters(group).show(number);
            if (session.isJson()) {
                session.out().println(letter);
                return;
            }
            TextTable table = new TextTable("property", "value")
                    .row("number", letter.number())
                    .row("event", letter.id())
                    .row("offset", letter.offset())
                    .row("action", letter.action())
                    .row("table", letter.table())
                    .row("reason", letter.reason())
                    .row("deliveries", letter.deliveryCount())
                    .row("died", letter.diedAt());
            if (letter.replay()) {
                table.row("sent by", "a replay");
            }
            if (!letter.lastError().isEmpty()) {
                table.row("last error", letter.lastError());
            }
            table.print(session.out());
            letter.event().ifPresent(event -> session.out().println(event));
        }
    }

    @Command(
            name = "redrive",
            description = "Delivers dead letters to their group again. Their deliveries are counted from 0.",
            footer = {
                "",
                "In an ordered group, later events of the same row may have been delivered already.",
                "",
                "Example: penstock dead-letters redrive orders-worker --where 'record.amount > 100' --rate 50"
            })
    static final class Redrive extends ClientCommand.OfGroup implements Runnable {

        @Parameters(
                index = "1..*",
                paramLabel = "NUMBER",
                description = "Redrive only these dead letters. Default: all.")
        private List<String> numbers = List.of();

        @Mixin
        private final EventOptions events = new EventOptions();

        @Option(
                names = "--where",
                paramLabel = "EXPRESSION",
                description = "Redrive only events for which this filter is true, not those on which it fails.")
        private @Nullable String where;

        @Option(names = "--max", paramLabel = "N", description = "Maximum number of dead letters. Default: all.")
        private int max = Integer.MAX_VALUE;

        @Option(
                names = "--rate",
                paramLabel = "N",
                description = "Dead letters a second, 1 to 10,000. Default: no limit.")
        private @Nullable Integer rate;

        @Mixin
        private final DiedUntilOption diedUntil = new DiedUntilOption();

        @Override
        public void run() {
            checkPositive("--max", max);
            if (rate != null) {
                checkPositive("--rate", rate);
            }
            DeadLetters deadLetters = diedUntil.limit(session.client().deadLetters(group));
            DeadLetters.Selection selection =
                    new DeadLetters.Selection(events.tables(), events.actions(), where, numbers, null, null, rate);
            long total = 0;
            DeadLetters.@Nullable Changed changed = null;
            try {
                do {
                    long began = System.nanoTime();
                    DeadLetters.Selection page = selection.atMost((int) Math.min(MAX_CHANGED, max - total));
                    changed = changed == null ? deadLetters.redrive(page) : deadLetters.redrive(page, changed);
                    total += changed.count();
                    if (rate != null && changed.next().isPresent()) {
                        awaitSecondSince(began);
                    }
                } while (changed.next().isPresent() && total < max);
                report(session, "redriven", total, changed, changed.warnings());
            } finally {
                // The last response covers all, also if a later request has failed.
                session.warn(changed == null ? List.of() : changed.warnings());
            }
        }

        private static void awaitSecondSince(long beganNanos) {
            try {
                TimeUnit.NANOSECONDS.sleep(TimeUnit.SECONDS.toNanos(1) - (System.nanoTime() - beganNanos));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailed(ExitCode.FAILURE, "interrupted; some dead letters were redriven already", "");
            }
        }
    }

    @Command(
            name = "purge",
            description = "Deletes dead letters with their events. This cannot be undone.",
            footer = {"", "Example: penstock dead-letters purge orders-worker --all"})
    static final class Purge extends ClientCommand.OfGroup implements Runnable {

        @Parameters(index = "1..*", paramLabel = "NUMBER", description = "Dead letters to delete.")
        private List<String> numbers = List.of();

        @Option(names = "--all", description = "Delete all dead letters of the group.")
        private boolean all;

        @Mixin
        private final DiedUntilOption diedUntil = new DiedUntilOption();

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            if (all == !numbers.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected either numbers or --all, but got " + (all ? "both" : "neither"),
                        "see them with penstock dead-letters ls " + group);
            }
            if (!all && diedUntil.time != null) {
                throw new CommandFailed(ExitCode.USAGE, "expected --died-until only with --all, but got numbers", "");
            }
            DeadLetters deadLetters = session.client().deadLetters(group);
            delete(consent.willAsk() ? agreed(deadLetters) : diedUntil.limit(deadLetters));
        }

        /** Those that die while the person reads the question are spared. */
        private DeadLetters agreed(DeadLetters deadLetters) {
            DeadLetters.Total stored = deadLetters.total();
            Instant given = diedUntil.time;
            Instant bound = given != null && given.isBefore(stored.lastDiedAt()) ? given : stored.lastDiedAt();
            String many = bound.equals(stored.lastDiedAt()) ? "all of them" : "those that died until " + bound;
            consent.ask("group '" + group + "' has " + Quantities.count(stored.total(), "dead letter") + "; "
                    + (all ? many : "number " + String.join(", ", numbers))
                    + " would be deleted, and could not be redriven any more");
            return deadLetters.diedUntil(bound);
        }

        private void delete(DeadLetters deadLetters) {
            long total = 0;
            DeadLetters.@Nullable Changed changed = null;
            try {
                for (String number : numbers) {
                    changed = deadLetters.drop(number);
                    total += changed.count();
                }
                while (all && (changed == null || changed.next().isPresent())) {
                    String from = changed == null ? null : changed.next().orElse(null);
                    changed = deadLetters.purge(from, MAX_CHANGED);
                    total += changed.count();
                }
            } finally {
                // Also if a later request has failed.
                if (total > 0) {
                    session.err().println("deleted " + Quantities.count(total, "dead letter") + " of group " + group);
                }
            }
            report(session, "dropped", total, changed, List.of());
        }
    }

    /** Prints the result of all requests of a command. */
    public static void report(
            Session session, String what, long total, DeadLetters.@Nullable Changed last, List<String> warnings) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put(what, total)
                .put("next", last == null ? null : last.next().orElse(null));
        warnings.forEach(warning -> json.withArrayProperty("warnings").add(warning));
        session.out().println(session.isJson() ? json.toString() : what + " " + total);
    }
}
