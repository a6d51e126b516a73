package dev.penstock.broker.cli.groups;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Replays;
import dev.penstock.client.Replays.Replay;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Shows how far replays have come. Stateless. */
public final class ReplayProgress {

    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

    private ReplayProgress() {}

    /**
     * Adds a row if the consumer has a running replay.
     *
     * @param described the description of a group, a webhook or a sink
     */
    public static void addTo(TextTable properties, Session session, JsonNode described) {
        if (described
                .path("abilities")
                .valueStream()
                .anyMatch(one -> one.asText().equals(Ability.REPLAY.word()))) {
            running(session.client().replays(described.path("name").asText()))
                    .ifPresent(replay -> properties.row("replay", text(replay)));
        }
    }

    static Optional<Replay> running(Replays replays) {
        return replays.list().stream().filter(Replay::active).findFirst();
    }

    static void print(PrintWriter out, List<Replay> replays) {
        TextTable table = new TextTable(
                        "state",
                        "start",
                        "until",
                        "events",
                        "changed rows",
                        "settled",
                        "acknowledged",
                        "dead letters",
                        "discarded")
                .below("failure");
        replays.forEach(one -> table.row(
                one.state(),
                one.start(),
                ifCounted(one, one.until()),
                ifCounted(one, one.events()),
                ifCounted(one, changedRows(one)),
                one.settled(),
                ifKnown(one.acknowledged()),
                ifKnown(one.deadLetters()),
                ifKnown(one.discarded()),
                Objects.requireNonNullElse(one.failure(), "")));
        table.print(out);
    }

    private static Object ifKnown(@Nullable Long count) {
        return count == null ? "" : count;
    }

    static String outcomes(Replay replay) {
        return replay.acknowledged() + " acknowledged, "
                + Quantities.count(Objects.requireNonNullElse(replay.deadLetters(), 0L), "dead letter") + " and "
                + replay.discarded() + " discarded";
    }

    private static Object changedRows(Replay replay) {
        if (!replay.changedRowsPartial()) {
            return replay.changedRows();
        }
        return replay.changedRows() == 0 ? "unknown" : "at least " + replay.changedRows();
    }

    /** The end and the counts are not known before the range has been read. */
    private static Object ifCounted(Replay replay, Object value) {
        return replay.state().equals("filling") ? "" : value;
    }

    /** Prints each change of the progress, and returns the replay when it has ended. */
    static Replay await(Replays replays, Replay begun, PrintWriter err) {
        Replay now = begun;
        String shown = "";
        while (now.active()) {
            if (!text(now).equals(shown)) {
                shown = text(now);
                err.println(shown);
            }
            LockSupport.parkNanos(POLL_NANOS);
            now = look(replays, now);
        }
        return now;
    }

    private static String text(Replay replay) {
        return replay.state() + ": " + (replay.state().equals("filling") ? "it reads the range" : settled(replay))
                + (replay.unacknowledged() == 0 ? "" : " (" + outcomes(replay) + ")")
                + (replay.failure() == null ? "" : "; it waits, because " + replay.failure());
    }

    private static String settled(Replay replay) {
        String events = Quantities.count(replay.events(), "event");
        return replay.sent() > replay.events() || (replay.toPresent() && replay.changedRows() > 0)
                ? replay.settled() + " settled, of " + events + " and the later changes of their rows"
                : replay.settled() + " of " + events + " settled";
    }

    /** An election can take longer than the client repeats a request. */
    private static Replay look(Replays replays, Replay last) {
        try {
            return replays.list().stream()
                    .filter(one -> Objects.equals(one.id(), last.id()))
                    .findFirst()
                    .orElseThrow(
                            () -> new CommandFailed(ExitCode.NOT_FOUND, "the group no longer has this replay", ""));
        } catch (PenstockException e) {
            if (e.status() == ErrorCode.NO_LEADER.status()) {
                return last;
            }
            throw e;
        }
    }
}
