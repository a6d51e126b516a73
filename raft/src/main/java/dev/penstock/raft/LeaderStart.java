package dev.penstock.raft;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.Feature;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when an elected leader begins to serve. A new cluster, and one that an old version has stored, is below
 * {@link Feature#LOWEST_SERVED_LEVEL}, so its leader raises the level first. Thread-safe, never blocks.
 */
final class LeaderStart {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStart.class);
    private static final long NONE = -1;

    private final IntSupplier appliedLevel;
    private final Supplier<CompletableFuture<Boolean>> membersAgree;
    private final CommandSubmitter submitter;
    private final LongConsumer serve;
    private final AtomicLong explainedTerm = new AtomicLong(NONE);
    private LongFunction<CompletableFuture<?>> preparation = _ -> CompletableFuture.completedFuture(null);
    private long preparedTerm = NONE;
    private long waitingTerm = NONE;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    /**
     * @param membersAgree asks whether the other members can apply the level, because one that cannot would halt
     * @param serve gets the term in which this node is ready
     */
    LeaderStart(
            IntSupplier appliedLevel,
            Supplier<CompletableFuture<Boolean>> membersAgree,
            CommandSubmitter submitter,
            LongConsumer serve) {
        this.appliedLevel = appliedLevel;
        this.membersAgree = membersAgree;
        this.submitter = submitter;
        this.serve = serve;
    }

    /** Sets what a leader does once in each term before it serves. It serves when that has ended, also with a failure. */
    synchronized void prepareWith(LongFunction<CompletableFuture<?>> step) {
        preparation = step;
    }

    /** This node leads in that term, and has applied all earlier entries. */
    synchronized void elected(long term) {
        waitingTerm = term;
        preparedTerm = NONE;
        serveIfRaised();
    }

    synchronized void deposed() {
        waitingTerm = NONE;
    }

    /** Called repeatedly while Ratis says that this node leads in that term. An attempt that has failed is made again. */
    synchronized void leading(long term) {
        if (term == waitingTerm && !serveIfRaised() && attempt.isDone()) {
            attempt = membersAgree.get().thenCompose(agree -> agree ? raise(term) : explainWait(term));
        }
    }

    private boolean serveIfRaised() {
        boolean raised = appliedLevel.getAsInt() >= Feature.LOWEST_SERVED_LEVEL;
        if (raised && preparedTerm != waitingTerm) {
            long term = waitingTerm;
            preparedTerm = term;
            CompletableFuture<?> unused = preparation.apply(term).whenComplete((_, _) -> prepared(term));
        }
        return raised;
    }

    private synchronized void prepared(long term) {
        if (term == waitingTerm) {
            serve.accept(term);
            waitingTerm = NONE;
        }
    }

    private CompletableFuture<Void> explainWait(long term) {
        if (explainedTerm.getAndSet(term) != term) {
            LOG.warn(
                    "This leader does not serve before it has raised the feature level to {}. For that a majority of the members must"
                            + " tell their version on their HTTP ports, and none may be too old. Check the addresses in 'peers', and the"
                            + " network between them",
                    Feature.LOWEST_SERVED_LEVEL);
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> raise(long term) {
        int from = appliedLevel.getAsInt();
        return submitter
                .submit(List.of(new Command.RaiseFeatureLevel(Feature.LOWEST_SERVED_LEVEL)), term)
                .thenRun(() -> LOG.info("Raised the feature level from {} to {}", from, Feature.LOWEST_SERVED_LEVEL));
    }
}
