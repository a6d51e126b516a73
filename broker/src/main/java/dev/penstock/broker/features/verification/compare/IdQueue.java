package dev.penstock.broker.features.verification.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Keeps ids in a file, because a copy can have more surplus rows than fit into the heap. For one thread. */
final class IdQueue implements AutoCloseable {

    private final FileChannel file;
    private final DataOutputStream out;
    private long size;

    IdQueue(Path directory) throws IOException {
        file = ScratchFile.open(directory);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    void add(String id) {
        try {
            byte[] bytes = id.getBytes(UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
            size++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Nothing can be added afterwards. */
    void drain(Consumer<String> ids) throws IOException {
        out.flush();
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
        for (; size > 0; size--) {
            ids.accept(new String(in.readNBytes(in.readInt()), UTF_8));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
