package dev.penstock.local;

import dev.penstock.client.ClientContext;
import dev.penstock.local.postgres.BinariesPlace;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.EmbeddedServer;
import dev.penstock.local.process.FileTrees;
import dev.penstock.local.process.Ports;
import dev.penstock.local.process.Watchdog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The directory, the embedded Postgres and the files of a command that runs nodes on this machine. Closing it undoes
 * everything in reverse order. Confined to the thread that runs the command.
 */
public final class Workspace implements AutoCloseable {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Workspace.class);

    private final String command;
    private final Screen screen;
    private final Deque<Step> undo = new ArrayDeque<>();
    private Path directory = Path.of(".");
    private @Nullable Watchdog watchdog;

    /** One step of the clean-up. */
    public interface Step {
        void run() throws IOException, SQLException, InterruptedException;
    }

    /** @param command such as {@code demo}, for names and messages */
    public Workspace(String command, Screen screen) {
        this.command = command;
        this.screen = screen;
    }

    /** Checks a file that is written last, before anything is started. Its option is {@code --KIND-file}. */
    public static void requireWritable(Optional<Path> file, String kind) throws StoppedException {
        try {
            if (file.isPresent()) {
                SecretFile.tryPlace(file.get());
            }
        } catch (IOException e) {
            throw new StoppedException("the " + kind + " file " + file.get() + " cannot be written ("
                    + e.getClass().getSimpleName() + "): name another --" + kind + "-file");
        }
    }

    public static void requireFree(List<Integer> ports) throws StoppedException {
        List<Integer> taken = Ports.taken(ports);
        if (!taken.isEmpty()) {
            throw new StoppedException("port " + taken.get(0) + " on 127.0.0.1 is taken (needed: " + ports
                    + "): end what listens there, or choose others with --http-port and --pg-port");
        }
    }

    /** @param dataDir is kept; empty = a scratch directory, removed at the end */
    public void open(Optional<Path> dataDir) throws IOException, StoppedException {
        watchdog = Watchdog.start();
        undo.push(watchdog::close);
        directory = openDirectory(dataDir);
    }

    public Path directory() {
        return directory;
    }

    public Watchdog watchdog() {
        return Objects.requireNonNull(watchdog, "the workspace is not open");
    }

    public void atEnd(Step step) {
        undo.push(step);
    }

    public void deleteAtEnd(Path file) {
        watchdog().watchFile(file.toAbsolutePath());
        undo.push(() -> Files.deleteIfExists(file));
    }

    private Path openDirectory(Optional<Path> dataDir) throws IOException, StoppedException {
        if (dataDir.isEmpty()) {
            Path scratch = Files.createTempDirectory("penstock-" + command + "-");
            watchdog().watchScratch(scratch);
            undo.push(() -> FileTrees.delete(scratch));
            return scratch;
        }
        Path kept = dataDir.get().toAbsolutePath().normalize();
        try {
            Files.createDirectories(kept);
            lock(kept);
        } catch (IOException e) {
            throw new StoppedException("the data directory " + kept + " cannot be written ("
                    + e.getClass().getSimpleName() + "): name another --data-dir");
        }
        return kept;
    }

    private void lock(Path kept) throws IOException, StoppedException {
        FileChannel channel =
                FileChannel.open(kept.resolve("demo.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        undo.push(channel::close);
        FileLock lock = channel.tryLock();
        if (lock == null) {
            throw new StoppedException(
                    "another " + command + " runs on " + kept + ": end it, or name another --data-dir");
        }
    }

    public DemoState state(int httpPort, boolean embedded) throws IOException, StoppedException {
        DemoState state = DemoState.openOrCreate(directory, command, httpPort, embedded);
        if (!state.isOf(command)) {
            throw new StoppedException(
                    directory + " was not made by penstock " + command + ": name another --data-dir");
        }
        if (state.httpPort() != httpPort) {
            throw new StoppedException("the cluster in " + directory + " has its HTTP ports from " + state.httpPort()
                    + " on: add --http-port " + state.httpPort() + ", or name another --data-dir");
        }
        return state;
    }

    public EmbeddedServer startPostgres(int port) throws IOException, SQLException, InterruptedException {
        screen.step("starting Postgres on port " + port);
        Path home = directory.resolve("postgres");
        EmbeddedServer server =
                new EmbeddedServer(home, binaries(), port, Map.of("cluster_name", "penstock-" + command));
        watchdog().watchPostgres(server.dataDirectory());
        undo.push(server::stop);
        startWithoutInterruption(server);
        DemoDatabase.createDatabase(server);
        return server;
    }

    /** An interrupted start would leave initdb or the server running, so an interrupt takes effect only after it. */
    private static void startWithoutInterruption(EmbeddedServer server) throws IOException, InterruptedException {
        Optional<IOException> failure = CompletableFuture.<Optional<IOException>>supplyAsync(
                        () -> {
                            try {
                                server.start();
                                return Optional.empty();
                            } catch (IOException e) {
                                return Optional.of(e);
                            }
                        },
                        task -> new Thread(task, "penstock-postgres").start())
                .join();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Directory of the Postgres binaries, shared by all demos of this user if it can be written. */
    private Path binaries() {
        Path cache = BinariesPlace.usual(System.getenv(), System.getProperty("user.home", ""));
        try {
            Files.createDirectories(cache);
            if (Files.isWritable(cache)) {
                return cache;
            }
        } catch (IOException e) {
            LOG.debug("no cache at {}: {}", cache, e.getMessage());
        }
        return directory.resolve("postgres-binaries");
    }

    public ContextFile writeContext(String urls, String token) throws IOException {
        Path place = ClientContext.usualPlace(System.getenv(), System.getProperty("user.home", ""));
        ContextFile context = new ContextFile(place, urls, token);
        try {
            context.write();
            watchdog().watchFile(place);
            undo.push(context::remove);
        } catch (IOException e) {
            screen.error("note: the client commands will need --url and --token, for " + place + " cannot be written ("
                    + e.getClass().getSimpleName() + ")");
        }
        return context;
    }

    /** Puts everything away, last things first; goes on if one fails. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        while (!undo.isEmpty()) {
            try {
                undo.pop().run();
            } catch (IOException | SQLException | RuntimeException e) {
                screen.error("while ending: " + e.getMessage());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
