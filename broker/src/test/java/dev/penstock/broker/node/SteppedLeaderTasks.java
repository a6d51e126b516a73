package dev.penstock.broker.node;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.tasks.ExpiryTask;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.features.groups.OrderSwitchTask;
import dev.penstock.broker.features.sources.RaftReplicatedLog;
import dev.penstock.broker.features.streams.RetentionTask;
import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.replicator.flow.SimulatedSource.Reader;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Leader tasks as {@link LeaderTasks} starts and ends them, with a replicator that the test steps. */
public final class SteppedLeaderTasks {

    private static final long NO_TERM = -1;

    private final String nodeId;
    private final CommandSubmitter expirySubmitter;
    private final CommandSubmitter sourceSubmitter;
    private final CommandSubmitter deadLetterSubmitter;
    private final LeaderView leader;
    private final AppliedState state;
    private final ScheduledExecutorService scheduler;
    private final SimulatedSource source;
    private final LongSupplier nanoTime;
    private @Nullable RepeatedProposal expiry;
    private @Nullable RepeatedProposal retention;
    private @Nullable RepeatedProposal orders;
    private boolean switchesOrders;
    private @Nullable DeadLetterTask deadLetters;
    private @Nullable Reader reader;
    private long runningTerm = NO_TERM;

    public SteppedLeaderTasks(
            String nodeId,
            CommandSubmitter expirySubmitter,
            CommandSubmitter sourceSubmitter,
            CommandSubmitter deadLetterSubmitter,
            LeaderView leader,
            AppliedState state,
            ScheduledExecutorService scheduler,
            SimulatedSource source,
            LongSupplier nanoTime) {
        this.nodeId = nodeId;
        this.expirySubmitter = expirySubmitter;
        this.sourceSubmitter = sourceSubmitter;
        this.deadLetterSubmitter = deadLetterSubmitter;
        this.nanoTime = nanoTime;
        this.leader = leader;
        this.state = state;
        this.scheduler = scheduler;
        this.source = source;
        leader.onChange(() -> scheduler.execute(this::follow));
    }

    /** The replicator while this node leads, and until the tasks notice that it does not. */
    public Optional<Reader> reader() {
        return Optional.ofNullable(reader);
    }

    /** Without this call the task does not run, because it would change the history of each seed. */
    public void switchOrders() {
        switchesOrders = true;
    }

    private void follow() {
        LeaderView.Leadership now = leader.leadership();
        if (now.leads() && now.term() == runningTerm) {
            return;
        }
        stop();
        if (now.leads()) {
            runningTerm = now.term();
            expiry = new RepeatedProposal(new ExpiryTask(), expirySubmitter, state, scheduler, runningTerm);
            retention = new RepeatedProposal(new RetentionTask(), expirySubmitter, state, scheduler, runningTerm);
            if (switchesOrders) {
                orders = new RepeatedProposal(
                        new OrderSwitchTask(new LargeEventTurn()), expirySubmitter, state, scheduler, runningTerm);
            }
            deadLetters = new DeadLetterTask(
                    deadLetterSubmitter, state, scheduler, new LargeEventTurn(), runningTerm, nanoTime);
            reader = source.reader(
                    new RaftReplicatedLog(SimulatedSource.NAME, sourceSubmitter, state, runningTerm),
                    nodeId,
                    runningTerm);
        }
    }

    private void stop() {
        runningTerm = NO_TERM;
        if (expiry != null) {
            expiry.close();
            expiry = null;
        }
        if (orders != null) {
            orders.close();
            orders = null;
        }
        if (retention != null) {
            retention.close();
            retention = null;
        }
        if (deadLetters != null) {
            deadLetters.close();
            deadLetters = null;
        }
        if (reader != null) {
            reader.closing();
            reader = null;
        }
    }
}
