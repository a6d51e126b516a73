package dev.penstock.local.postgres;

import dev.penstock.local.process.FileTrees;
import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the data directory of an embedded Postgres by copying what {@code initdb} has made once, which takes a fraction of its time. Several
 * threads and processes may share a cache, because a template appears there by a rename and never changes.
 */
public final class DataTemplate {
    private static final Logger LOG = LoggerFactory.getLogger(DataTemplate.class);
    /** The offset of the system identifier in the header of a WAL segment. In {@code pg_control} it is the first field. */
    private static final int IDENTIFIER_IN_WAL = 24;

    private final Path template;

    /** The name of the template follows from what {@code initdb} depends on: the programs on the class path, the locale and the user. */
    public DataTemplate(Path cache) throws IOException {
        String system = System.getProperty("os.name").startsWith("Mac") ? "Darwin" : "Linux";
        String machine = System.getProperty("os.arch").replace("amd64", "x86_64");
        CRC32 checksum = new CRC32();
        try (InputStream programs = DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system, machine)) {
            new CheckedInputStream(programs, checksum).transferTo(OutputStream.nullOutputStream());
        }
        System.getenv().entrySet().stream()
                .map(Object::toString)
                .filter(variable -> variable.matches("(LANG|LC_\\w+|TZ)=.*"))
                .sorted()
                .forEach(variable -> checksum.update(variable.getBytes(StandardCharsets.UTF_8)));
        checksum.update(System.getProperty("user.name").getBytes(StandardCharsets.UTF_8));
        template = cache.resolve("template-" + Long.toHexString(checksum.getValue()));
    }

    /**
     * Creates the data directory, unless it exists.
     *
     * @param server of that directory. If there is no template yet, it is started and stopped, because only then the library runs {@code initdb}.
     */
    public void create(Path data, EmbeddedPostgres.Builder server) throws IOException {
        if (Files.exists(data)) {
            return;
        }
        if (Files.exists(template)) {
            Path unfinished = data.resolveSibling(data.getFileName() + ".new");
            FileTrees.delete(unfinished);
            FileTrees.copy(template, unfinished);
            // A source tells servers apart by their system identifiers, so each copy needs its own.
            changeIdentifier(unfinished, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
            Files.move(unfinished, data);
            return;
        }
        server.setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .start()
                .close();
        keep(data);
    }

    /** The files are synced first, because a template that a power cut has damaged would fail every later start. */
    private void keep(Path data) throws IOException {
        Path unfinished = template.resolveSibling("unfinished-" + UUID.randomUUID());
        try {
            Files.createDirectories(template.resolveSibling(""));
            FileTrees.copy(data, unfinished);
            FileTrees.sync(unfinished);
            Files.move(unfinished, template);
        } catch (IOException e) {
            LOG.debug(
                    "No template is kept at {}, perhaps because another process was quicker: {}",
                    template,
                    e.toString());
            FileTrees.delete(unfinished);
        }
    }

    /** Gives the data directory of a stopped server this system identifier. */
    public static void changeIdentifier(Path data, long identifier) throws IOException {
        Path control = data.resolve("global/pg_control");
        Files.write(control, withIdentifier(Files.readAllBytes(control), identifier));
        try (Stream<Path> files = Files.list(data.resolve("pg_wal"))) {
            for (Path segment : files.filter(Files::isRegularFile).toList()) {
                try (FileChannel wal = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                    wal.write(inNativeOrder(new byte[Long.BYTES]).putLong(0, identifier), IDENTIFIER_IN_WAL);
                }
            }
        }
    }

    /** The checksum follows the last field, whose offset differs between versions of Postgres, so this searches for it. */
    private static byte[] withIdentifier(byte[] control, long identifier) {
        ByteBuffer fields = inNativeOrder(control);
        int end = IntStream.range(Long.BYTES, control.length - Integer.BYTES)
                .filter(offset -> fields.getInt(offset) == checksum(control, offset))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("expected a CRC-32C in pg_control"));
        fields.putLong(0, identifier).putInt(end, checksum(control, end));
        return control;
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    private static ByteBuffer inNativeOrder(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }
}
