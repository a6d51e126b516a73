package dev.penstock.raft.state;

import dev.penstock.raft.propose.EntryCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.table.MetaTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * A machine that only counts how often each append (named by the first eight bytes of its batch) was applied, and chains a
 * digest over all entries. In memory; like RocksDB without its log it is written on a checkpoint and on an orderly close.
 */
public final class CountingMachine implements ReplicatedState {
    public static final EntryCodec CODEC = new Codec();

    private final Path directory;
    private long index = -1;
    private long term;
    private long clock;
    private long streamBytes;
    private long unusedBytes;
    private long digest;
    private final Map<Long, Integer> counts = new TreeMap<>();

    private CountingMachine(Path directory) {
        this.directory = directory;
    }

    /** Opens them, and remembers what is open. */
    public static final class Disk implements Opener {
        public final Map<Path, CountingMachine> open = new HashMap<>();

        @Override
        public synchronized ReplicatedState open(Path directory) throws IOException {
            Files.createDirectories(directory);
            CountingMachine machine = new CountingMachine(directory);
            Path file = directory.resolve("counts.sst");
            if (Files.exists(file)) {
                machine.read(ByteBuffer.wrap(Files.readAllBytes(file)));
            }
            open.put(directory, machine);
            return machine;
        }

        @Override
        public KeyValueStore openRows(Path directory, boolean readOnly) {
            throw new UnsupportedOperationException("this state is not kept in rows");
        }

        @Override
        public Position inspect(Path directory) throws IOException {
            CountingMachine machine = new CountingMachine(directory);
            machine.read(ByteBuffer.wrap(Files.readAllBytes(directory.resolve("counts.sst"))));
            return new Position(machine.term, machine.index);
        }
    }

    static final class Codec implements EntryCodec {
        @Override
        public byte[] encode(Command command) {
            if (command instanceof Command.Append append) {
                return append.batch();
            }
            return new byte[] {0};
        }

        @Override
        public byte[] envelope(long planningTerm, long stampMillis, long wallMillis, List<byte[]> commands) {
            int bytes = 28 + commands.stream().mapToInt(c -> 4 + c.length).sum();
            ByteBuffer buffer = ByteBuffer.allocate(bytes);
            buffer.putLong(planningTerm)
                    .putLong(stampMillis)
                    .putLong(wallMillis)
                    .putInt(commands.size());
            commands.forEach(command -> buffer.putInt(command.length).put(command));
            return buffer.array();
        }
    }

    public static Command append(int stream, long id, int bytes) {
        byte[] batch = new byte[Math.max(Long.BYTES, bytes)];
        ByteBuffer.wrap(batch).putLong(id);
        return new Command.Append(stream, batch);
    }

    @Override
    public int featureLevel() {
        return Feature.LATEST_LEVEL;
    }

    @Override
    public synchronized ApplyResult apply(long entryTerm, long entryIndex, byte[] entry) {
        next(entryTerm, entryIndex);
        ByteBuffer buffer = ByteBuffer.wrap(entry);
        buffer.getLong();
        clock = Math.max(clock, buffer.getLong());
        buffer.getLong();
        int commands = buffer.getInt();
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            int bytes = buffer.getInt();
            if (bytes >= Long.BYTES) {
                long id = buffer.getLong(buffer.position());
                int times = counts.merge(id, 1, Integer::sum);
                replies.add(new Reply.Appended(id, times));
            } else {
                replies.add(new Reply.Marked(digest));
            }
            buffer.position(buffer.position() + bytes);
        }
        CRC32C crc = new CRC32C();
        crc.update(entry);
        digest = digest * 31 + crc.getValue();
        return new ApplyResult(entryIndex, replies, Set.of(), Set.of(), false, Map.of(), Map.of());
    }

    @Override
    public synchronized void advancePast(long entryTerm, long entryIndex) {
        next(entryTerm, entryIndex);
    }

    @Override
    public synchronized void skipEntry(long entryTerm, long entryIndex) {
        next(entryTerm, entryIndex);
    }

    private void next(long entryTerm, long entryIndex) {
        if (entryIndex <= index) {
            throw new IllegalStateException("entry " + entryIndex + " again, applied is " + index);
        }
        index = entryIndex;
        term = entryTerm;
    }

    public synchronized Map<Long, Integer> counts() {
        return new TreeMap<>(counts);
    }

    synchronized long digest() {
        return digest;
    }

    @Override
    public synchronized long appliedIndex() {
        return index;
    }

    @Override
    public synchronized long appliedTerm() {
        return term;
    }

    @Override
    public synchronized long clockMillis() {
        return clock;
    }

    @Override
    public synchronized void checkpoint(Path target) throws IOException {
        flush();
        Files.createDirectory(target);
        Files.write(target.resolve("counts.sst"), bytes());
    }

    @Override
    public synchronized void close() throws IOException {
        flush();
    }

    @Override
    public synchronized long streamBytes() {
        return streamBytes;
    }

    /** Pretends that the streams have this size, and that the store can free what they have lost. */
    synchronized void resize(long newStreamBytes) {
        unusedBytes += Math.max(0, streamBytes - newStreamBytes);
        streamBytes = newStreamBytes;
    }

    @Override
    public synchronized long freeSpace(long worthBytes, long spareBytes) {
        long freed = unusedBytes;
        unusedBytes = 0;
        return freed;
    }

    /** A table file is never changed in place: a checkpoint may share it. */
    @Override
    public synchronized void flush() throws IOException {
        Files.deleteIfExists(directory.resolve("counts.sst"));
        Files.write(directory.resolve("counts.sst"), bytes());
    }

    private byte[] bytes() {
        ByteBuffer buffer = ByteBuffer.allocate(36 + counts.size() * 12);
        buffer.putLong(index).putLong(term).putLong(clock).putLong(digest).putInt(counts.size());
        counts.forEach((id, times) -> buffer.putLong(id).putInt(times));
        return buffer.array();
    }

    private void read(ByteBuffer buffer) {
        index = buffer.getLong();
        term = buffer.getLong();
        clock = buffer.getLong();
        digest = buffer.getLong();
        int size = buffer.getInt();
        for (int i = 0; i < size; i++) {
            counts.put(buffer.getLong(), buffer.getInt());
        }
    }

    /** Knows the counters only. */
    @Override
    public MachineView openView() {
        MetaTable.Progress progress = new MetaTable.Progress(appliedTerm(), appliedIndex(), digest(), Long.MAX_VALUE);
        InMemoryStore store = new InMemoryStore();
        store.write(new Changes().put(ColumnFamily.STATE, MetaTable.progressKey(), MetaTable.encode(progress)));
        return MachineView.open(store);
    }
}
