package dev.penstock.broker.engine.sinks;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;

/** A destination that stores its position in its own transactions, as the Postgres sink does. */
final class ModelCopy implements ScriptedSinks.Script {

    /** The offsets of each transaction that it has committed. */
    final List<List<Long>> commits = new ArrayList<>();

    /** The offsets of its open transaction. */
    final List<Long> open = new ArrayList<>();

    final List<String> violations = new ArrayList<>();

    /** Decides about each event that is not written yet. It may throw. */
    BiFunction<SinkBatch, SinkEvent, Outcome> verdict = (batch, event) -> Outcome.ACCEPTED;

    /** Runs after each batch that succeeds, and throws if the confirmation gets lost. */
    Runnable afterBatch = () -> {};

    /** Whether a failure also undoes the whole transactions before it in its batch. */
    boolean undoesBatches;

    private long position;
    private boolean inTransaction;

    List<Long> written() {
        return commits.stream().flatMap(List::stream).toList();
    }

    @Override
    public List<Outcome> send(long term, SinkBatch batch) {
        Sequence sequence = batch.sequence();
        int size = batch.events().size();
        boolean isPart = sequence.continues() || !batch.endsTransaction();
        if (!sequence.continues() && batch.events().get(0).action() == Action.GAP) {
            closed();
        }
        if (sequence.continues() != inTransaction || (isPart && sequence.startOfTransaction(size - 1) > 0)) {
            violations.add("the batch at " + batch.events().get(0).offset() + " has " + sequence);
        }
        for (int i = 0; i < size; i++) {
            SinkEvent event = batch.events().get(i);
            if (event.offset() >= position || sequence.redriven()) {
                Outcome outcome = verdict.apply(batch, event);
                if (!outcome.isAccepted()) {
                    return failAt(i, outcome);
                }
                open.add(event.offset());
            }
            inTransaction = !sequence.endsTransaction(i);
            if (!inTransaction && !open.isEmpty() && (!undoesBatches || i == size - 1)) {
                commits.add(List.copyOf(open));
                position = Math.max(position, event.offset() + 1);
                open.clear();
            }
        }
        afterBatch.run();
        return Collections.nCopies(size, Outcome.ACCEPTED);
    }

    private List<Outcome> failAt(int index, Outcome outcome) {
        closed();
        List<Outcome> outcomes = new ArrayList<>(
                Collections.nCopies(index, undoesBatches ? Outcome.deferred("undone") : Outcome.ACCEPTED));
        outcomes.add(outcome);
        return outcomes;
    }

    @Override
    public void closed() {
        open.clear();
        inTransaction = false;
    }
}
