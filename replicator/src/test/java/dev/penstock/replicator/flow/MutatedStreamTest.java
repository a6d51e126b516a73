package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.OnlyBatches;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.toast.ReadAhead;
import dev.penstock.replicator.toast.UnchangedToastFetcher;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.testkit.Seed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Damaged messages of a real server give events or the one typed fault, in bounded memory and time.
 * {@code -Dpenstock.mutations=10000000} tries more; {@code -Dpenstock.seed=…} repeats a run.
 */
class MutatedStreamTest {

    private static final int COUNT = Integer.getInteger("penstock.mutations", 1_000_000);

    /** Number of messages per connection. */
    private static final int PER_CONNECTION = 200;

    /** Limit for the memory of one message, which has a few kilobytes. */
    private static final long MOST_BYTES = 8 << 20;

    private static final int[] LENGTHS = {
        -1, 0, 1, 4, 0x7f, 0xffff, 0x10000, Integer.MIN_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE - 3
    };
    private static final byte[] BYTES = {
        0, 1, 0x7f, -128, -1, '"', '\\', '{', '}', '[', ',', ' ', 'n', 'u', 't', 'N', 'O', 'K'
    };

    private final long seed = Seed.VALUE;
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<byte[]> captured = captured();
    private final JsonBytes out = new JsonBytes(1 << 20);
    private final FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);

    private long events;
    private BatchAssembler batches = batches();

    private static List<byte[]> captured() {
        try (InputStream in = Objects.requireNonNull(
                        MutatedStreamTest.class.getResourceAsStream("/pgoutput/captured-18.6.hex"));
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.US_ASCII))) {
            return lines.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(HexFormat.of()::parseHex)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldDecodeWhatWasCaptured() throws SourceFault {
        ChangeAssembler changes = connection();
        for (byte[] message : captured) {
            changes.accept(new OneMessage(message), false, 0);
        }
        batches.closeAll(0);
        assertThat(changes.inTransaction()).isFalse();
        assertThat(events).isEqualTo(22);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void shouldGiveEventsOrTheTypedFaultWhateverIsDamaged() {
        // given
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long thread = Thread.currentThread().threadId();
        ChangeAssembler changes = connection();
        int left = 0;
        int faults = 0;

        // when
        for (int i = 0; i < COUNT; i++) {
            if (left-- == 0) {
                changes = opened();
                left = PER_CONNECTION;
            }
            byte[] message = damaged();
            long before = threads.getThreadAllocatedBytes(thread);
            try {
                changes.accept(new OneMessage(message), false, 0);
            } catch (SourceFault expected) {
                faults++;
                left = random.nextInt(16) == 0 ? 0 : left;
            } catch (Throwable e) {
                throw new AssertionError(
                        "seed " + seed + ", mutation " + i + ", message "
                                + HexFormat.of().formatHex(message),
                        e);
            }
            long allocated = threads.getThreadAllocatedBytes(thread) - before;
            if (allocated > MOST_BYTES) {
                throw new AssertionError("seed " + seed + ", mutation " + i + ": " + allocated + " bytes allocated");
            }
        }

        // then: both results are frequent
        assertThat(faults).as("seed " + seed).isBetween(COUNT / 20, COUNT - COUNT / 20);
        assertThat(events).as("seed " + seed).isGreaterThan(COUNT / 20);
    }

    private BatchAssembler batches() {
        return new BatchAssembler(
                "main",
                "shop",
                SourceConfig.Limits.defaults(),
                SourcePosition.ORIGIN,
                new OnlyBatches(batch -> events += batch.size()));
    }

    private ChangeAssembler connection() {
        batches.closeAll(0);
        batches = batches();
        PendingAppends pending = new PendingAppends(log, 1, SourcePosition.ORIGIN, () -> {});
        TableVersions versions = new TableVersions(log, new CapturedSession(), batches, "1");

        EventLimit limit = new EventLimit(1 << 20, Optional.empty(), log);
        ConnectionOutput output = new ConnectionOutput(pending, batches, versions, limit);
        CapturedTables captured = new CapturedTables(() -> CaptureFilter.ALL, new CapturedSession(), versions);
        RelationCache relations = new RelationCache(new CapturedSession(), captured, NumberForms.USUAL, out, limit);
        return new ChangeAssembler(
                "penstock",
                new CommitOrder(SourceState.intended("main", 1, "shop", "penstock", "penstock"), Optional.empty()),
                relations,
                captured,
                out,
                output,
                List.of(),
                new UnchangedToastFetcher(false, new CapturedSession(), new ReadAhead(new OneMessage(new byte[0]))),
                new RestoreDivergence(log, output, List.of(), Lsn.ZERO),
                log);
    }

    /** Connection that knows the tables and is mostly within a transaction. */
    private ChangeAssembler opened() {
        ChangeAssembler changes = connection();
        boolean begin = random.nextInt(8) != 0;
        try {
            for (byte[] message : captured) {
                if (message[0] == 'R' || (message[0] == 'B' && begin && !changes.inTransaction())) {
                    changes.accept(new OneMessage(message), false, 0);
                }
            }
        } catch (SourceFault e) {
            throw new AssertionError("expected undamaged messages to be taken", e);
        }
        return changes;
    }

    private byte[] any() {
        return captured.get(random.nextInt(captured.size()));
    }

    private byte[] damaged() {
        byte[] message = any().clone();
        int times = 1 + random.nextInt(3);
        for (int i = 0; i < times; i++) {
            message = message.length == 0 ? any().clone() : damage(message);
        }
        return message;
    }

    private byte[] damage(byte[] message) {
        int at = random.nextInt(message.length);
        switch (random.nextInt(8)) {
            case 0 -> {
                return Arrays.copyOf(message, at);
            }
            case 1 -> {
                return Arrays.copyOf(message, message.length + 1 + random.nextInt(16));
            }
            case 2, 3 -> message[at] ^= (byte) (1 << random.nextInt(8));
            case 4 -> message[at] = BYTES[random.nextInt(BYTES.length)];
            case 5 -> message[at] = (byte) random.nextInt(256);
            case 6 -> {
                if (message.length > Integer.BYTES) {
                    ByteBuffer place = ByteBuffer.wrap(message);
                    int where = random.nextInt(message.length - Integer.BYTES);
                    int length = LENGTHS[random.nextInt(LENGTHS.length)];
                    place.putInt(where, random.nextBoolean() ? length : place.getInt(where) + random.nextInt(-3, 4));
                }
            }
            default -> {
                byte[] other = any();
                int from = random.nextInt(other.length);
                return splice(message, at, other, from, from + random.nextInt(other.length - from));
            }
        }
        return message;
    }

    /** Replaces or inserts a range of another message. */
    private byte[] splice(byte[] message, int at, byte[] other, int from, int to) {
        int resume = random.nextBoolean() ? at : Math.min(message.length, at + to - from);
        byte[] spliced = new byte[at + to - from + message.length - resume];
        System.arraycopy(message, 0, spliced, 0, at);
        System.arraycopy(other, from, spliced, at, to - from);
        System.arraycopy(message, resume, spliced, at + to - from, message.length - resume);
        return spliced;
    }

    /** Feed with one message. */
    private record OneMessage(byte[] bytes) implements ChangeFeed {
        @Override
        public Arrival poll() {
            return Arrival.DATA;
        }

        @Override
        public void onArrival(Runnable arrived) {
            arrived.run();
        }

        @Override
        public int start() {
            return 0;
        }

        @Override
        public int end() {
            return bytes.length;
        }

        @Override
        public long sendMicros() {
            return 1;
        }

        @Override
        public Lsn walEnd() {
            return Lsn.ZERO;
        }

        @Override
        public boolean replyRequested() {
            return false;
        }

        @Override
        public void sendStatus(Lsn written, Lsn flushed, boolean ping) {}
    }
}
