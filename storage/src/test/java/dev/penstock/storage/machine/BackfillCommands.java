package dev.penstock.storage.machine;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** Random commands of backfills, mostly valid for the model's state. */
final class BackfillCommands {

    private final Random random;
    private final Model model;

    BackfillCommands(Random random, Model model) {
        this.random = random;
        this.model = model;
    }

    /** @param append append whose batch becomes the chunk */
    Command next(Command.Append append) {
        int streamId = append.streamId();
        ModelSources.Source source = model.sources.all.get(streamId);
        TreeMap<Long, BackfillState> all = source == null ? new TreeMap<>() : source.backfills.all;
        BackfillState one = all.isEmpty() || random.nextInt(12) == 0
                ? null
                : all.lastEntry().getValue();
        int dice = random.nextInt(20);
        if (one == null || (one.phase().isOver() && random.nextInt(3) > 0) || dice == 0) {
            if (dice % 4 == 0) {
                List<Integer> groups = model.groups.keySet().stream().sorted().toList();
                int pick = random.nextInt(groups.size() + 1);
                var start = new BackfillCommand.BackfillForGroup(
                        pick < groups.size() ? groups.get(pick) : 0,
                        List.of("public.t" + random.nextInt(2)),
                        random.nextInt(4) == 0 ? "a > 1" : "",
                        random.nextInt(2) * 100,
                        random.nextBoolean());
                return dice % 8 == 0 ? start : new BackfillCommand.PacedBackfill(start);
            }
            if (random.nextInt(3) == 0) {
                long since =
                        random.nextBoolean() ? Long.MAX_VALUE : model.envelope.wallMillis() - random.nextInt(2_000);
                return random.nextInt(4) == 0
                        ? new Command.SourceTables(streamId, List.of("public.t" + random.nextInt(3)))
                        : new BackfillCommand.BackfillTables(streamId, List.of("public.t1", "public.t0"), since);
            }
            return new BackfillCommand.StartBackfill(
                    streamId,
                    "public",
                    random.nextInt(9) == 0 ? "" : "t" + random.nextInt(3),
                    random.nextInt(8) == 0 ? "a > 1" : "",
                    random.nextInt(2) * 100);
        }
        long id = random.nextInt(15) == 0 ? random.nextInt(5) - 1 : one.id();
        if (dice < 5 || (one.phase() != Phase.RUNNING && dice < 16)) {
            Phase to = dice > 9 ? Phase.RUNNING : List.of(Phase.values()).get(random.nextInt(5));
            return new BackfillCommand.ChangeBackfill(streamId, id, to, "the table is gone");
        }
        byte[] cursor = new byte[1 + random.nextInt(3)];
        random.nextBytes(cursor);
        return new BackfillCommand.BackfillChunk(
                streamId,
                id,
                one.chunks() - (random.nextInt(12) == 0 ? 1 : 0),
                cursor,
                random.nextInt(20) - 1,
                100,
                random.nextInt(4) == 0,
                random.nextInt(4) == 0 ? new byte[0] : append.batch());
    }
}
