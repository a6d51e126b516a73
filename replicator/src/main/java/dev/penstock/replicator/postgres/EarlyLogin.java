package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.postgres.connection.PgSettings;
import java.sql.Connection;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection that is opened on a thread of its own, while its owner opens another one. One thread uses it. */
final class EarlyLogin implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyLogin.class);

    private final CompletableFuture<Optional<Connection>> opened = new CompletableFuture<>();
    private final Consumer<Connection> discard;
    private boolean taken;

    private EarlyLogin(Consumer<Connection> discard) {
        this.discard = discard;
    }

    static EarlyLogin none() {
        EarlyLogin login = new EarlyLogin(connection -> {});
        login.opened.complete(Optional.empty());
        return login;
    }

    /** @param discard gets the connection if nobody has taken it */
    static EarlyLogin start(PgSettings settings, Callable<Connection> open, Consumer<Connection> discard) {
        EarlyLogin login = new EarlyLogin(discard);
        Thread.ofPlatform().daemon().name("penstock-login-" + settings.slot()).start(() -> login.run(open));
        return login;
    }

    private void run(Callable<Connection> open) {
        try {
            opened.complete(Optional.of(open.call()));
        } catch (Exception e) {
            LOG.debug("An early login has failed: {}", e instanceof SourceFault fault ? fault.code() : e.getClass());
        } finally {
            opened.complete(Optional.empty());
        }
    }

    /** Waits for the login. Empty if it has failed, for example because a predecessor still had the last walsender. */
    Optional<Connection> take() {
        taken = true;
        return opened.join();
    }

    @Override
    public void close() {
        if (!taken) {
            var unused = opened.thenAccept(connection -> connection.ifPresent(discard));
        }
    }
}
