package dev.penstock.sinks;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Appends each event to a file as one line. It is the example of docs/internals/writing-a-sink.md. */
public final class FileSink implements Sink {

    private final Path file;

    public FileSink(Path file) {
        this.file = file;
    }

    @Override
    public Outcome open(long term) {
        return check().join();
    }

    @Override
    public CompletableFuture<Outcome> check() {
        return CompletableFuture.completedFuture(
                Files.isDirectory(file) ? Outcome.misconfigured(file + " is a directory") : Outcome.ACCEPTED);
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) throws IOException {
        try (FileChannel out = FileChannel.open(file, CREATE, APPEND)) {
            for (SinkEvent event : batch.events()) {
                ByteBuffer line = ByteBuffer.allocate(event.body().length + 1);
                line.put(event.body()).put((byte) '\n').flip();
                while (line.hasRemaining()) {
                    out.write(line);
                }
            }
            out.force(false);
        }
        return CompletableFuture.completedFuture(
                Collections.nCopies(batch.events().size(), Outcome.ACCEPTED));
    }

    @Override
    public void close() {}
}
