package dev.penstock.replicator.flow;

import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.render.ContextRenderer;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TransactionContext;

/**
 * The context that the next changes of the open transaction get. Postgres always sends a transaction from its beginning, so a new
 * leader finds the context in the part that the log already has. One thread.
 */
final class CurrentContext {

    private byte[] stored = ChangeEvent.ABSENT;

    void clear() {
        stored = ChangeEvent.ABSENT;
    }

    /**
     * Reads a transactional message, and returns whether it also becomes an event. Those with Sequin's prefixes do, because
     * programs that were written against a release may read them.
     */
    boolean read(PgOutputMessage.Logical message) {
        if (!TransactionContext.isPrefix(message.prefix())) {
            return true;
        }
        set(
                message.prefix(),
                message.omittedBytes() > 0
                        ? ContextRenderer.Refusal.TOO_LARGE.stored()
                        : ContextRenderer.render(message.bytes(), message.start(), message.end()));
        return !message.prefix().equals(TransactionContext.PREFIX);
    }

    ChangeEvent addTo(ChangeEvent event) {
        return stored.length == 0 ? event : event.withContext(stored);
    }

    private void set(String prefix, byte[] context) {
        stored = prefix.equals(TransactionContext.SEQUIN_CLEAR_PREFIX) ? ChangeEvent.ABSENT : context;
    }
}
