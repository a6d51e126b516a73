package dev.penstock.storage.command;

import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import java.util.List;

/** The commands of replays, for the first group, which the entry 5 has created. They come from the entry 6 on. */
public final class GoldenReplays {

    private GoldenReplays() {}

    public static List<Command> commands() {
        StartPosition until = new StartPosition.AtTime(1_700_000_000_000_000L, StartPosition.UNRESOLVED);
        Replay.Request request =
                new Replay.Request(new StartPosition.AtOffset(0), until, "lake", Replay.Way.TO_PRESENT, false);
        Replay.Status failed = new Replay.Status(
                Replay.State.FAILED, "FILL_REFUSED", Failure.of("ours").quoting(": theirs"));
        List<KeyOrder> orders = List.of(new KeyOrder(1, -2, 3, 4), new KeyOrder(5, 0, 3));
        return List.of(
                new ReplayCommand.BeginReplay(1, 5, request, 0, 3),
                new ReplayCommand.EndReplay(1, 6, failed),
                new ReplayCommand.BeginReplay(1, 5, request, 0, 3),
                new ReplayCommand.PlanReplay(1, 8, 0, 3, 0, 2, 1),
                new ReplayCommand.FeedReplay(1, 8, 5, 0, 3, new long[] {0, 2}, orders, true));
    }
}
