package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Seek;
import dev.penstock.client.Sought;
import dev.penstock.client.StartAt;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Moves a group in its stream. */
@Command(
        name = "seek",
        description =
                "Moves a group to a position. It delivers all events from there on, and none before. Receipts become invalid.",
        footer = {"", "Example: penstock groups seek workers --after 4711 --dry-run"})
final class SeekCommand extends ClientCommand.OfGroup implements Runnable {

    @Mixin
    private final StartPositionOption start = new StartPositionOption();

    @Mixin
    private final UntilOption until = new UntilOption();

    @Option(
            names = "--no-end",
            description = "Remove the end that --until has given the group. By default it keeps it.")
    private boolean noEnd;

    @Option(names = "--dry-run", description = "Show the number of events, and change nothing.")
    private boolean dryRun;

    @Mixin
    private final ConfirmOption consent = new ConfirmOption();

    private String stream() {
        return session.client().group(group).stream();
    }

    @Override
    public void run() {
        StartAt position = start.given()
                .map(text -> StartPositionOption.parse(text, session, this::stream))
                .orElseThrow(() -> new CommandFailed(ExitCode.USAGE, "expected --at POSITION or --after OFFSET", ""));
        if (noEnd && until.isGiven()) {
            throw new CommandFailed(ExitCode.USAGE, "--until and --no-end exclude each other", "");
        }
        Optional<StartAt> last = until.position(session, this::stream);
        Seek seek = seek(position, last);
        PenstockClient client = session.client();
        List<String> warned = List.of();
        if (!dryRun && consent.willAsk()) {
            GroupInfo before = client.group(group);
            Sought planned = client.seek(group, seek, true);
            warned = planned.warnings();
            session.warn(warned);
            consent.ask("group '" + group + "', which has " + BacklogText.phrase(before) + ", would move from "
                    + planned.from() + " to " + planned.to() + ": " + effect(planned)
                    + matching(planned).map(text -> "; " + text).orElse("")
                    + end(planned).map(text -> "; " + text).orElse(""));
            // Events that arrive while the person reads the question are not skipped. No offset may lie beyond the
            // group's end.
            String end = planned.until();
            if (position.equals(StartAt.latest())
                    && (end == null || planned.to().compareTo(end) <= 0)) {
                seek = seek(StartAt.at(planned.to()), last);
            }
        }
        Sought sought = client.seek(group, seek, dryRun);
        if (session.isJson()) {
            session.out().println(sought.toJson());
        } else {
            new TextTable("group", "from", "to", "events")
                    .row(group, sought.from(), sought.to(), sought.events())
                    .print(session.out());
        }
        session.warn(sought.warnings().equals(warned) ? List.of() : sought.warnings());
        end(sought).ifPresent(session.err()::println);
        if (dryRun) {
            matching(sought).ifPresent(session.err()::println);
            session.err().println("nothing was changed (--dry-run)");
        } else {
            session.err().println("moved " + group + ": " + effect(sought));
        }
    }

    private Seek seek(StartAt position, Optional<StartAt> last) {
        Seek moved = Seek.to(position);
        return noEnd ? moved.withoutEnd() : last.map(moved::until).orElse(moved);
    }

    private Optional<String> end(Sought seek) {
        return Optional.ofNullable(seek.until())
                .map(offset -> "the group ends before the offset " + offset
                        + ", and gets no later change until you run: penstock groups seek " + group + " --at " + offset
                        + " --no-end");
    }

    private static Optional<String> matching(Sought seek) {
        return Optional.ofNullable(seek.matching())
                .map(found -> "its filter selects " + (found.exact() ? "" : "about ")
                        + Quantities.count(found.events(), "event") + " from there on; " + found.again()
                        + " would come again, and " + found.skipped() + " would be skipped");
    }

    private static String effect(Sought seek) {
        long forward =
                Objects.requireNonNullElse(seek.moved(), Long.parseLong(seek.to()) - Long.parseLong(seek.from()));
        // A group with an end reads only up to there.
        String moved =
                Quantities.count(forward < 0 ? Math.min(-forward, seek.events()) : forward, "event") + " of the stream";
        return (forward > 0 ? "it skips " + moved + ", " : forward < 0 ? "it reads " + moved + " again, " : "it ")
                + "drops its unacknowledged messages before the new position, and its receipts become invalid";
    }
}
