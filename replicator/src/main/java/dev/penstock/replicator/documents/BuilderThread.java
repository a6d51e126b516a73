package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the builder of one definition. After any failure it records the problem, and starts a new builder from the stored progress. */
final class BuilderThread {

    private static final Logger LOG = LoggerFactory.getLogger(BuilderThread.class);
    private static final long RETRY_MILLIS = 1_000;
    private static final long LOOK_MILLIS = 10_000;

    private final String name;
    private final String title;
    private final long id;
    private final Ports ports;
    private final Thread thread;
    private final Semaphore news = new Semaphore(0);
    private final ChunkSize chunkSize = new ChunkSize();
    private final AtomicBoolean isAwaited = new AtomicBoolean();
    private volatile boolean closed;

    /** The revision of the last turn. A failure says nothing about a later one, which may be its repair. */
    private long triedRevision;

    BuilderThread(DocumentState state, Ports ports) {
        this.name = state.name();
        this.title = state.definition().isTimer() ? "firings of the timer " + name : "documents " + name;
        this.id = state.id();
        this.ports = ports;
        this.thread = new Thread(this::run, "penstock-documents-" + name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    boolean builds(DocumentState state) {
        return state.id() == id && state.name().equals(name);
    }

    Outbox outbox() {
        return ports.outbox();
    }

    void hurry() {
        isAwaited.set(true);
        wake();
    }

    void wake() {
        if (news.availablePermits() == 0) {
            news.release();
        }
    }

    /** Does not wait for the thread, whose writes nobody proposes any more. */
    void close() {
        closed = true;
        ports.source().close();
        thread.interrupt();
    }

    private void run() {
        try {
            while (!closed) {
                try {
                    build();
                } catch (SourceFault | BackfillRefused | RuntimeException | VirtualMachineError e) {
                    chunkSize.shrink();
                    report(e);
                }
                Thread.sleep(RETRY_MILLIS);
                outbox().reset();
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void build() throws SourceFault, BackfillRefused, InterruptedException {
        Builder builder = null;
        for (Optional<DocumentState> state = stored(); state.isPresent(); state = stored()) {
            triedRevision = state.get().revision();
            DocumentDefinition today = ports.documents().today(state.get().definition());
            long restNanos;
            try {
                if (builder == null) {
                    ports.documents().requireMeantConditions(state.get().definition());
                    builder = new Builder(state.get(), ports, chunkSize);
                }
                if (isAwaited.getAndSet(false)) {
                    builder.hurry(System.nanoTime());
                }
                restNanos = builder.turn(state.get(), today, System.nanoTime());
                outbox().flush(ports.source());
                ports.source().release();
                outbox().await(ports.largeTurn().isMine() || builder.holdsManyLinks());
            } catch (BackfillRefused refused) {
                if (mayHaveOtherNames(state.get().definition(), today)) {
                    return;
                }
                throw refused;
            } finally {
                ports.largeTurn().leave();
            }
            news.tryAcquire(restNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** The catalog has a rename before the versions do. Without a look at it nothing is certain, so the builder tries again. */
    private boolean mayHaveOtherNames(DocumentDefinition written, DocumentDefinition tried)
            throws SourceFault, BackfillRefused, InterruptedException {
        ports.source().release();
        ports.largeTurn().leave();
        try {
            ports.catalogLook().get().get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The documents {} are tried again, because the catalog was not read in time", name);
            return true;
        }
        return !ports.documents().today(written).equals(tried);
    }

    private Optional<DocumentState> stored() {
        return closed
                ? Optional.empty()
                : ports.documents()
                        .definition(name)
                        .filter(state -> builds(state) && !state.definition().isPaused());
    }

    private void report(Throwable failure) throws InterruptedException {
        boolean isBroken = failure instanceof BackfillRefused;
        boolean isExpected = isBroken || failure instanceof SourceFault;
        Failure problem = isExpected ? Failure.thrown(failure) : Failure.of("unexpected failure, see the leader's log");
        try {
            ports.source().release();
            outbox().reset();
            Optional<Progress> progress = stored().filter(state -> state.revision() == triedRevision)
                    .map(state -> new Progress(state, ports));
            if (progress.isPresent() && progress.get().report(isBroken, problem.whole())) {
                LOG.warn(
                        "The {} are not being built: {}",
                        title,
                        problem,
                        isExpected ? null : ForeignText.forLog(failure));
                progress.get().save();
            }
        } catch (SourceFault | BackfillRefused | RuntimeException e) {
            LOG.debug("The problem of the documents {} is left to the next attempt", name, ForeignText.forLog(e));
        }
    }
}
