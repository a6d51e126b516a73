package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.UntilOption;
import dev.penstock.client.Replays;
import dev.penstock.client.Replays.ChangedRows;
import dev.penstock.client.Replays.Range;
import dev.penstock.client.Replays.Replay;
import dev.penstock.client.StartAt;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Begins, lists and cancels the replays of a group. */
@Command(
        name = "replay",
        description = {
            "Gives a group or a webhook a range of events again.",
            "Its live messages go on beside them. The range ends with what is stored now, unless you give --until, and it may lie in"
                    + " an archive. The command shows the progress, and the replay goes on if you end it. To move a group, use groups seek."
        },
        footer = {
            "",
            "Exit code 9: the replay is done, but some of its messages have become dead letters or were discarded.",
            "",
            "Example: penstock replay billing --at -2d --until -1d --dry-run"
        })
public final class ReplayCommand extends ClientCommand.OfGroup implements Runnable {

    /** The words of the API, as a shell completes them. */
    enum Way {
        range_only,
        to_present
    }

    @Mixin
    private final StartPositionOption start = new StartPositionOption();

    @Mixin
    private final UntilOption until = new UntilOption();

    @Mixin
    private final ChoiceOptions choice = new ChoiceOptions();

    @Option(
            names = "--changed-rows",
            paramLabel = "WAY",
            description =
                    "Needed if rows of the range have changed since. range_only repeats the range and nothing else."
                            + " to_present also repeats the later changes of these rows, so that a consumer that keeps rows ends with the present.")
    private @Nullable Way way;

    @Option(
            names = "--archive",
            paramLabel = "SINK",
            description =
                    "The archive that has the range. By default the stream's archive serves what the log has lost.")
    private @Nullable String archive;

    @Option(names = "--dry-run", description = "Count the events and the changed rows, and change nothing.")
    private boolean dryRun;

    @Option(names = "--no-wait", description = "Return as soon as the replay has begun.")
    private boolean returnsAtOnce;

    @Option(names = "--show", description = "List the group's last replays with their progress, and begin none.")
    private boolean shows;

    @Option(names = "--cancel", description = "Cancel the replay that is running.")
    private boolean cancels;

    @Mixin
    private final ConfirmOption consent = new ConfirmOption();

    @Override
    public void run() {
        Optional<String> position = start.given();
        if (!shows && !cancels) {
            replay(position.orElseThrow(() -> usage("expected --at POSITION or --after OFFSET")));
        } else if ((shows && cancels)
                || position.isPresent()
                || until.isGiven()
                || choice.isGiven()
                || way != null
                || archive != null
                || dryRun) {
            throw usage("expected " + (shows ? "--show" : "--cancel") + " without other options of a replay");
        } else if (shows) {
            show();
        } else {
            cancel();
        }
    }

    private void replay(String position) {
        if (position.strip().equals("latest")) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "a replay takes no --at latest, because it repeats the range from --at to --until and does not move the group",
                    "to move the group, run penstock groups seek " + group + " with these options");
        }
        StartAt first = StartPositionOption.parse(position, session, this::stream);
        Range range = range(first, until.position(session, this::stream).orElseGet(StartAt::latest));
        Replays replays = session.client().replays(group);
        if (dryRun) {
            Replay plan = replays.plan(range);
            print(plan);
            session.err().println(effect(plan));
            if (needsChoice(plan)) {
                session.err()
                        .println(
                                "to begin it, add --changed-rows range_only, or --changed-rows to_present if the consumer keeps rows");
            }
            session.err().println("nothing was changed (--dry-run)");
            return;
        }
        Replay begun = replays.begin(consent.willAsk() ? agreed(replays.plan(range)) : range);
        if (begun.active()) {
            session.err()
                    .println("the replay has begun; penstock replay " + group
                            + " --show has its progress, and --cancel ends it");
        }
        finish(returnsAtOnce ? begun : ReplayProgress.await(replays, begun, session.err()));
    }

    private Range range(StartAt first, StartAt end) {
        Range range = Range.from(first).until(end);
        range = choice.isGiven() ? range.matching(choice.tables(), choice.actions(), choice.where()) : range;
        range = archive == null ? range : range.inArchive(archive);
        return way == null
                ? range
                : range.changedRows(way == Way.to_present ? ChangedRows.TO_PRESENT : ChangedRows.RANGE_ONLY);
    }

    /** Returns the offsets that were counted, so that the replay has no event that arrives while the person reads. */
    private Range agreed(Replay plan) {
        Range counted = range(StartAt.at(plan.start()), StartAt.at(plan.until()));
        if (!needsChoice(plan)) {
            consent.ask(effect(plan));
            return counted;
        }
        return counted.changedRows(consent.choose(
                effect(plan),
                String.join(
                        System.lineSeparator(),
                        "  r  replay the range only, for a consumer that acts on each event",
                        "  p  also replay the later changes of these rows, up to the present",
                        "Which one? Any other answer changes nothing. [r/p] "),
                Map.of("r", ChangedRows.RANGE_ONLY, "p", ChangedRows.TO_PRESENT)));
    }

    private boolean needsChoice(Replay plan) {
        return way == null && plan.changedRows() > 0;
    }

    private String effect(Replay plan) {
        String again = "group '" + group + "' would get " + Quantities.count(plan.events(), "event") + " again";
        if (plan.changedRowsPartial()) {
            return again + "; retention has deleted some of the later changes, so a consumer that keeps rows "
                    + (plan.changedRows() == 0
                            ? "may end with old states"
                            : "would end with an old state of at least " + Quantities.count(plan.changedRows(), "row"));
        }
        if (plan.changedRows() == 0) {
            return again;
        }
        String rows = Quantities.count(plan.changedRows(), "row");
        return way == Way.to_present
                ? again + ", and the later changes of " + rows
                : again + "; a consumer that keeps rows would end with an old state of " + rows;
    }

    private void finish(Replay replay) {
        print(replay);
        if (replay.state().equals("cancelled")) {
            throw new CommandFailed(ExitCode.FAILURE, "the replay was cancelled", "");
        }
        if (replay.state().equals("failed")) {
            throw new CommandFailed(ExitCode.FAILURE, "the replay has failed: " + replay.failure(), "");
        }
        if (!replay.active() && replay.unacknowledged() > 0) {
            throw new CommandFailed(
                    ExitCode.UNACKNOWLEDGED,
                    "the replay is done, with " + ReplayProgress.outcomes(replay),
                    Objects.equals(replay.deadLetters(), 0L)
                            ? ""
                            : "penstock dead-letters list " + group + " has their errors");
        }
    }

    private void show() {
        List<Replay> replays = session.client().replays(group).list();
        if (session.isJson()) {
            session.out().println("{\"replays\":" + replays + "}");
        } else {
            ReplayProgress.print(session.out(), replays);
        }
        replays.forEach(replay -> session.warn(replay.warnings()));
    }

    private void cancel() {
        Replays replays = session.client().replays(group);
        Replay running = ReplayProgress.running(replays)
                .orElseThrow(
                        () -> new CommandFailed(ExitCode.NOT_FOUND, "group '" + group + "' has no running replay", ""));
        print(replays.cancel(Objects.requireNonNull(running.id())));
    }

    private void print(Replay replay) {
        if (session.isJson()) {
            session.out().println(replay);
        } else {
            ReplayProgress.print(session.out(), List.of(replay));
        }
        session.warn(replay.warnings());
    }

    private String stream() {
        return session.client().group(group).stream();
    }

    private static CommandFailed usage(String message) {
        return new CommandFailed(ExitCode.USAGE, message, "");
    }
}
