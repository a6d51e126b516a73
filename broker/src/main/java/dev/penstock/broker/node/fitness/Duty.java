package dev.penstock.broker.node.fitness;

import dev.penstock.base.status.Worker;
import dev.penstock.storage.model.Failure;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A source, webhook or sink that a leader must work for. Both suppliers may block.
 *
 * @param login returns a number that changes with the credentials that the next attempt would use
 * @param attempt does what a leader must be able to do for it, and changes nothing
 */
record Duty(Worker worker, IntSupplier login, Supplier<Verdict> attempt) {

    /**
     * @param obstacle empty if the attempt has succeeded
     * @param refusesPassword whether a server has refused the credentials, which can lock a role out if it is repeated
     */
    record Verdict(Failure obstacle, boolean refusesPassword) {
        static final Verdict PASSED = new Verdict(Failure.NONE, false);
    }

    /** Returns a duty whose attempt logs in nowhere. */
    static Duty local(Worker worker, Supplier<Failure> obstacle) {
        return new Duty(worker, () -> 0, () -> new Verdict(obstacle.get(), false));
    }

    boolean isSource() {
        return worker.kind() == Worker.Kind.SOURCE;
    }
}
