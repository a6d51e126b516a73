package dev.penstock.broker.features.archives;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.FetchedFile;
import dev.penstock.storage.archive.FileReader;
import dev.penstock.storage.archive.IndexEntry;
import dev.penstock.storage.archive.IndexReader;
import dev.penstock.storage.archive.Walk;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Appends the events of one fill in one term. It has one batch in flight while it builds the next, so a live change waits for one at most. It
 * blocks, and must not be used again after a failure. One thread.
 */
final class Filler implements AutoCloseable {

    private static final int VERSIONS_IN_A_COMMAND = 32;
    private static final int FILES_IN_A_TURN = 256;
    private static final long BYTES_IN_A_TURN = 16 << 20;
    private static final long[] NO_DUPLICATES = {};

    private final FillPorts ports;
    private final int streamId;
    private final Fill fill;
    private final long term;
    private final BackupTarget target;
    private final Set<Integer> knownVersions = new HashSet<>();
    private @Nullable Archive archive;
    private Optional<CompletableFuture<CommandSubmitter.SubmitResult>> inFlight = Optional.empty();
    private long next;
    private boolean hasBegun;

    Filler(FillPorts ports, StreamState stream, Fill fill, long term) {
        this.ports = ports;
        this.streamId = stream.id();
        this.fill = fill;
        this.term = term;
        this.next = stream.end();
        this.target = ports.open(ports.unsealed(fill, stream.name()));
    }

    long term() {
        return term;
    }

    /** Takes one turn. No download outlasts it, so the memory does not grow with the number of fills. */
    void appendSomeFiles() throws IOException {
        Archive opened = archive == null ? Archive.open(target, Optional.of(fill.history()), ports.scratch()) : archive;
        archive = opened;
        if (opened.to(opened.last()) <= next) {
            throw new IOException(
                    target + " has lost its files after " + opened.last().description());
        }
        try (Walk<ArchiveFile> files = opened.files(next, fill.to());
                Walk<FetchedFile> fetched = FetchedFile.of(opened, forOneTurn(files))) {
            for (Optional<FetchedFile> one = fetched.next(); one.isPresent(); one = fetched.next()) {
                try (FetchedFile file = one.get()) {
                    append(opened, file);
                }
            }
        }
        awaitInFlight();
    }

    private static Walk<ArchiveFile> forOneTurn(Walk<ArchiveFile> files) {
        return new Walk<>() {
            private int count;
            private long bytes;

            @Override
            public Optional<ArchiveFile> next() throws IOException {
                Optional<ArchiveFile> file =
                        count++ < FILES_IN_A_TURN && bytes < BYTES_IN_A_TURN ? files.next() : Optional.empty();
                bytes += file.map(ArchiveFile::bytes).orElse(0L);
                return file;
            }
        };
    }

    private void append(Archive opened, FetchedFile file) throws IOException {
        if (!hasBegun) {
            storeNewestVersions(opened, file.index().file());
            hasBegun = true;
        }
        IndexReader index = file.index();
        for (Optional<IndexEntry> entry = index.next(); entry.isPresent() && next < fill.to(); entry = index.next()) {
            store(index.takeVersions());
            append(file.lines(), entry.get());
        }
    }

    /** The newest versions come first, because a rule that hides a column may know it only by a later name. */
    private void storeNewestVersions(Archive opened, ArchiveFile first) throws IOException {
        SortedMap<Integer, StreamTables.Stored> versions = new TreeMap<>();
        for (ArchiveFile file : List.of(first, opened.newest())) {
            // The archive may have hidden a column only for some time.
            IndexReader.versionsIn(opened, file)
                    .forEach(stored -> versions.merge(
                            stored.version().number(),
                            stored,
                            BinaryOperator.maxBy(Comparator.comparingInt(
                                    one -> one.version().columns().size()))));
        }
        store(List.copyOf(versions.values()));
    }

    private void store(List<StreamTables.Stored> versions) {
        List<StreamTables.Stored> fresh = new ArrayList<>(versions);
        fresh.removeIf(stored -> !knownVersions.add(stored.version().number()));
        for (int i = 0; i < fresh.size(); i += VERSIONS_IN_A_COMMAND) {
            List<StreamTables.Stored> some = fresh.subList(i, Math.min(fresh.size(), i + VERSIONS_IN_A_COMMAND));
            submit(new FillCommand.AppendFilled(streamId, next, some, NO_DUPLICATES, new byte[0]));
        }
    }

    private void append(FileReader lines, IndexEntry entry) throws IOException {
        try {
            ports.turn().run(() -> {}, () -> {
                try {
                    lines.read(entry, next, fill.to(), LargeEventTurn::awaitFor).ifPresent(batch -> {
                        submit(new FillCommand.AppendFilled(
                                streamId, next, List.of(), batch.duplicates(), BatchCodec.encode(batch.events())));
                        next += batch.events().size();
                    });
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw new IOException("cannot read a file in " + ports.scratch().directory() + ": " + e.getCause(), e);
        }
    }

    private void submit(Command command) {
        awaitInFlight();
        inFlight = Optional.of(ports.submitter().append(command, term));
    }

    private void awaitInFlight() {
        inFlight.map(CommandExecutor::await)
                .map(entry -> entry.replies().get(0))
                .filter(reply -> !(reply instanceof Reply.Appended))
                .ifPresent(reply -> CommandExecutor.expect(Reply.Done.class, reply));
        inFlight = Optional.empty();
    }

    @Override
    public void close() {
        target.close();
    }
}
