package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A bucket that makes up its files when they are read, and counts its requests and their bytes. Each file has {@link #EVENTS} events. The event
 * at offset n was committed at minute n + 1, with the LSN 8 * (n + 1). Thread-safe.
 */
final class AgedBucket implements BackupTarget {

    static final int EVENTS = 5;
    static final String HISTORY = FileName.history(new UUID(1, 2), 3);

    private static final Pattern FIRST = Pattern.compile("([0-9]{16})-[0-9]{16}[-.]");
    private static final String DIGEST = "0".repeat(16);

    /** The other members of an object in a listing of S3 take about this much. */
    private static final int LISTED_BYTES = 200;

    final AtomicLong requests = new AtomicLong();
    final AtomicLong bytes = new AtomicLong();

    /** The number of the first file that has not expired. */
    long kept;

    /** The number of the first file whose events and index are not in cold storage, and the same for descriptions. */
    long warm;

    long warmDescriptions;

    /** Says which offsets have a message outside of transactions, which was read {@link #lagMinutes} after the commit before it. */
    LongPredicate isHeartbeat = _ -> false;

    int lagMinutes;

    private final long count;
    private final Map<Long, MemoryTarget> made = new ConcurrentHashMap<>();

    AgedBucket(long count) {
        this.count = count;
    }

    static long micros(long offset) {
        return (offset + 1) * 60_000_000;
    }

    static FileName name(long file) {
        return new FileName(HISTORY, file * EVENTS, (file + 1) * EVENTS - 1);
    }

    private static String name(String folder, long file) {
        return folder.startsWith(FileName.DESCRIPTIONS)
                ? name(file).description()
                : name(file).of(folder.startsWith("events/") ? FileName.Kind.EVENTS : FileName.Kind.INDEX, DIGEST);
    }

    private static SourcePosition position(long offset) {
        return offset < 0 ? SourcePosition.ORIGIN : new SourcePosition(1, new Lsn(8 * offset + 8), 0);
    }

    private long timeOf(long offset) {
        return micros(offset + (isHeartbeat.test(offset) ? lagMinutes : 0));
    }

    private MemoryTarget make(long file) {
        long from = file * EVENTS;
        long earlier = LongStream.range(Math.max(0, from - 1 - lagMinutes), from)
                .map(this::timeOf)
                .max()
                .orElse(0);
        try (FileWriter writer = new FileWriter(Scratch.ofThisMachine(), from, position(from - 1), earlier)) {
            for (long offset = from; offset < from + EVENTS; offset++) {
                add(writer, offset);
            }
            ArchiveFile.Predecessors before =
                    new ArchiveFile.Predecessors(file == 0 ? Optional.empty() : Optional.of(name(file - 1)), List.of());
            ArchiveFile real =
                    writer.finish(new FileWriter.Context(HISTORY, "main", before, Numbering.PLAIN, List.of()));
            MemoryTarget files = new MemoryTarget();
            ArchiveFile listed = withoutDigests(real, file);
            writer.upload(listed, files);
            files.write(listed.name().description(), listed.encoded());
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(FileWriter writer, long offset) throws IOException {
        SourcePosition at = position(offset);
        ChangeEvent.Builder event = isHeartbeat.test(offset)
                ? new ChangeEvent.Builder(at, Action.MESSAGE, EventSubject.message("heartbeat"))
                : new ChangeEvent.Builder(at, Action.INSERT, EventSubject.table("public", "orders", List.of("id")));
        writer.add(
                new BatchHeader("main", "shop", position(offset - 1), at, at, at.commitLsn(), true, 1, 0, List.of()),
                event.commitMicros(timeOf(offset)).build(),
                false,
                "{}".getBytes(UTF_8));
    }

    /** A listing must know the names without making the files. */
    private static ArchiveFile withoutDigests(ArchiveFile of, long file) {
        return new ArchiveFile(
                of.name(),
                of.stream(),
                new ArchiveFile.Part(
                        name("events/", file), of.events().bytes(), of.events().sha256()),
                new ArchiveFile.Part(
                        name("index/", file), of.index().bytes(), of.index().sha256()),
                of.predecessors(),
                of.numbering(),
                of.lastVersion(),
                of.commits(),
                of.gaps(),
                of.backfills());
    }

    private static long fileOf(String name) {
        Matcher first = FIRST.matcher(name);
        return first.find() ? Long.parseLong(first.group(1)) / EVENTS : -1;
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        requireWarm(name);
        Optional<byte[]> content = fileOf(name) < kept
                ? Optional.empty()
                : made.computeIfAbsent(fileOf(name), this::make).read(name);
        content.ifPresent(found -> bytes.addAndGet(found.length));
        return content;
    }

    @Override
    public void requireWarm(String name) throws IOException {
        requests.incrementAndGet();
        if (fileOf(name) < (name.startsWith(FileName.DESCRIPTIONS) ? warmDescriptions : warm)) {
            throw new InColdStorage(name, new IOException("403 InvalidObjectState"));
        }
    }

    @Override
    public boolean download(String name, OutputStream out) throws IOException {
        Optional<byte[]> content = read(name);
        out.write(content.orElse(new byte[0]));
        return content.isPresent();
    }

    @Override
    public List<Listed> list(String prefix, String after, int limit) {
        long low = kept;
        for (long high = count; low < high; ) {
            long middle = (low + high) / 2;
            if (name(prefix, middle).compareTo(after) > 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        List<Listed> page = LongStream.range(low, Math.min(count, low + limit))
                .mapToObj(file -> new Listed(name(prefix, file), 1, false))
                .toList();
        requests.addAndGet(Math.max(1, Math.ceilDiv(page.size(), Catalog.PAGE)));
        page.forEach(file -> bytes.addAndGet(file.name().length() + LISTED_BYTES));
        return page;
    }

    @Override
    public Map<String, Long> list(String folder) {
        throw new AssertionError("all of " + folder + " was listed");
    }

    @Override
    public boolean has(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void write(String name, byte[] content) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void upload(String name, FileChannel content) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void probe() {}

    @Override
    public void rehearse(String name) {}

    @Override
    public void delete(String name) {
        throw new UnsupportedOperationException();
    }
}
