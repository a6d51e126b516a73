package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenVersions;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Random commands of sources and their streams: mostly the next batch, sometimes an earlier one. */
final class SourceCommands {

    private static final int KEPT_BATCHES = 20;

    private final Random random;
    private final Model model;
    private final List<Command.Append> batches = new ArrayList<>();

    SourceCommands(Random random, Model model) {
        this.random = random;
        this.model = model;
    }

    private boolean rarely() {
        return random.nextInt(25) == 0;
    }

    Command setRetention() {
        long age = random.nextBoolean() ? 0 : 200 + random.nextInt(3_000);
        long bytes = random.nextBoolean() ? 0 : 2_000 + random.nextInt(20_000);
        long hold = random.nextBoolean() ? 0 : random.nextInt(40_000);
        return new RetentionCommand.SetRetention(
                rarely() ? 9 : 1 + random.nextInt(2), new Retention(age, rarely() ? -1 : bytes, hold));
    }

    /** Adds, pauses or removes sources: some names of {@link #next}, some that are never connected. */
    Command added() {
        String source = "s" + random.nextInt(5);
        return switch (random.nextInt(5)) {
            case 0 -> new Command.RemoveSource(source);
            case 1 -> new Command.PauseSource(source, random.nextInt(3) > 0);
            // The simulation needs the other streams.
            case 2 -> new Command.DeleteStream(3 + random.nextInt(2));
            default -> put(source);
        };
    }

    private Command put(String source) {
        String slot = random.nextInt(3) == 0 ? "slot2" : "slot";
        Command.PutSource put = new Command.PutSource(
                source,
                new SourceSetup(
                        rarely() ? "" : "url",
                        "db",
                        slot,
                        "pub",
                        List.of(),
                        "string",
                        "",
                        new byte[random.nextInt(3)]));
        return random.nextBoolean() ? put : new Command.PutSourceWithSettings(put, CommandGenerator.settings(random));
    }

    Command next(int kind) {
        int streamId = 1 + random.nextInt(3);
        Source s = model.sources.all.getOrDefault(streamId, new Source());
        SourcePosition previous = rarely() ? SourcePosition.ORIGIN : s.last;
        if (s.phase == Phase.INTENT && model.sources.all.containsKey(streamId) && random.nextInt(4) > 0) {
            return new Command.SourceReady(streamId, "sys", 1, new Lsn(10));
        }
        if (s.phase == Phase.STOPPED && random.nextInt(4) > 0) {
            return new Command.ResumeSource(
                    streamId, previous, s.epoch + (rarely() ? 2 : 1), "slot2", "sys", 2, new Lsn(500));
        }
        return switch (kind) {
            case 0, 1 -> new Command.SourceIntent("s" + random.nextInt(3), "db", rarely() ? "other" : "slot", "pub");
            case 2 -> new Command.SourceReady(streamId, "sys", 1 + random.nextInt(2), new Lsn(10));
            case 3 -> new Command.SourceBound(streamId, previous, new Lsn(s.bound.value() + random.nextInt(20) - 3));
            case 4 -> new Command.ResumeSource(streamId, previous, s.epoch, "slot2", "sys", 2, new Lsn(500));
            case 5 -> new Command.SourceTimeline(streamId, previous, s.timeline + random.nextInt(4) - 1);
            default ->
                random.nextInt(4) > 0
                        ? new Command.Mark()
                        : new Command.StopSource(
                                streamId, previous, "slot gone", random.nextBoolean() ? new byte[0] : gap(s, previous));
        };
    }

    private static byte[] gap(Source s, SourcePosition previous) {
        EventBatch.Builder builder = new EventBatch.Builder(s.name, "db", previous);
        SourcePosition position =
                new SourcePosition(s.epoch, new Lsn(previous.commitLsn().value() + 1), 0);
        builder.add(new ChangeEvent.Builder(position, Action.GAP, EventSubject.SOURCE)
                .commitMicros(1000)
                .record(Batches.utf8("{\"reason\":\"slot_missing\"}"))
                .build());
        return BatchCodec.encode(builder.build());
    }

    /** Every third one has a number that is taken. */
    Command withVersion(Command.Append append) {
        Source s = model.sources.all.getOrDefault(append.streamId(), new Source());
        int number = s.lastVersion + (append.batch().length % 3 == 0 ? 0 : 1);
        return new VersionCommand.AppendVersions(
                append.streamId(), s.last, List.of(GoldenVersions.version(number)), append.batch());
    }

    Command.Append append() {
        int streamId = rarely() ? 9 : 1 + random.nextInt(2);
        Source s = model.sources.all.getOrDefault(streamId, new Source());
        if (!batches.isEmpty() && random.nextInt(12) == 0) {
            return batches.get(random.nextInt(batches.size()));
        }
        SourcePosition previous = s.last;
        if (random.nextInt(15) == 0) {
            previous = new SourcePosition(
                    s.last.epoch(), new Lsn(Math.max(0, s.last.commitLsn().value() + random.nextInt(5) - 3)), 0);
        }
        byte[] encoded = BatchCodec.encode(batch(s, previous));
        if (rarely()) {
            encoded[random.nextInt(encoded.length)] ^= (byte) (1 << random.nextInt(8));
        }
        Command.Append append = new Command.Append(streamId, encoded);
        batches.add(append);
        if (batches.size() > KEPT_BATCHES) {
            batches.remove(0);
        }
        return append;
    }

    private EventBatch batch(Source s, SourcePosition previous) {
        EventBatch.Builder builder = new EventBatch.Builder(rarely() ? "nobody" : s.name, "db", previous);
        int epoch = rarely() ? s.epoch + 1 : s.epoch;
        int events = 1 + random.nextInt(6);
        SourcePosition at = previous;
        for (int i = 0; i < events; i++) {
            boolean sameTransaction = at.epoch() == epoch && random.nextBoolean();
            at = sameTransaction
                    ? new SourcePosition(epoch, at.commitLsn(), at.ordinal() + 1)
                    : new SourcePosition(
                            Math.max(epoch, at.epoch()), new Lsn(at.commitLsn().value() + 1 + random.nextInt(3)), 0);
            builder.add(Batches.insert(at, random.nextInt(50), 1000 + random.nextInt(1000)));
            if (random.nextInt(3) == 0) {
                builder.endTransaction(new Lsn(at.commitLsn().value() + 1));
            }
        }
        return builder.build();
    }
}
