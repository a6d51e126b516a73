package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.machine.ModelSources.Stored;
import dev.penstock.storage.model.Retention;
import java.util.List;
import java.util.Random;

/** Part of the {@link Model}: disk shares and trims of what is acknowledged, with random commands for them. */
final class DiskShareModel {

    private DiskShareModel() {}

    static Reply set(Model model, RetentionCommand.SetRetentionWithShare c) {
        if (c.percent() < 0 || c.percent() > 90) {
            return Model.no(Rejection.MALFORMED);
        }
        Reply reply = model.sources.setRetention(c.set());
        if (reply instanceof Reply.Done) {
            model.sources.all.getOrDefault(c.set().streamId(), new Source()).diskShare = c.percent();
        }
        return reply;
    }

    static Reply setDefault(Model model, RetentionCommand.SetDefaultDiskShare c) {
        if (c.percent() < 0 || c.percent() > 90) {
            return Model.no(Rejection.MALFORMED);
        }
        if (c.newCluster() && model.sources.defaultDiskShare < 0) {
            model.sources.all.values().stream()
                    .filter(s -> s.retention.ageMillis() == 0 && s.retention.bytes() == 0 && s.diskShare == 0)
                    .forEach(s -> s.diskShare = c.percent());
        }
        model.sources.defaultDiskShare = c.percent();
        return new Reply.Done();
    }

    static Reply trim(Model model, RetentionCommand.TrimAcknowledged c) {
        if (model.envelope.planningTerm() != model.term) {
            return Model.no(Rejection.STALE_TERM);
        }
        Source s = model.sources.all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_STREAM);
        }
        List<GroupModel> readers = readers(model, c.streamId());
        List<Stored> going = s.batches.stream()
                .takeWhile(batch -> s.diskShare > 0
                        && batch.end() <= c.to()
                        && readers.stream().noneMatch(g -> needs(g, batch.end(), c)))
                .toList();
        for (Stored batch : going) {
            s.batches.remove(0);
            s.earliest = batch.end();
            s.bytes -= batch.bytes();
            readers.forEach(g -> g.readPosition = Math.max(g.readPosition, batch.end()));
        }
        return new Reply.Trimmed(s.earliest, going.size(), List.of(), false);
    }

    private static boolean needs(GroupModel g, long end, RetentionCommand.TrimAcknowledged c) {
        boolean matchesNothing = c.unmatched().stream()
                .anyMatch(claim -> claim.groupId() == g.id
                        && claim.generation() == g.generation
                        && claim.planVersion() == g.planVersion
                        && claim.readPosition() <= g.readPosition);
        return g.messages.keySet().stream().anyMatch(offset -> offset < end)
                || g.blocked.values().stream().anyMatch(key -> key.offset() < end)
                || (g.readPosition < end && !matchesNothing);
    }

    private static List<GroupModel> readers(Model model, int streamId) {
        return model.groups.values().stream().filter(g -> g.stream == streamId).toList();
    }

    /** Mostly a trim. Some of its claims are stale. */
    static Command next(Random random, Model model) {
        int streamId = random.nextInt(25) == 0 ? 9 : 1 + random.nextInt(2);
        int percent = random.nextInt(100);
        int dice = random.nextInt(8);
        if (dice == 0) {
            return new RetentionCommand.SetDefaultDiskShare(percent, random.nextBoolean());
        } else if (dice < 3) {
            Retention retention = model.sources.all.getOrDefault(streamId, new Source()).retention;
            return new RetentionCommand.SetRetentionWithShare(
                    new RetentionCommand.SetRetention(streamId, retention), percent);
        }
        List<RetentionCommand.Unmatched> claims = readers(model, streamId).stream()
                .filter(g -> random.nextInt(5) > 0)
                .map(g -> new RetentionCommand.Unmatched(
                        g.id,
                        g.generation - stale(random),
                        g.planVersion - stale(random),
                        g.readPosition + stale(random)))
                .toList();
        long earliest = model.sources.all.getOrDefault(streamId, new Source()).earliest;
        return new RetentionCommand.TrimAcknowledged(streamId, earliest + random.nextInt(20), claims);
    }

    private static int stale(Random random) {
        return random.nextInt(15) == 0 ? 1 : 0;
    }
}
