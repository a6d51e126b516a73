package dev.penstock.sinks.types.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** Writes events in a short form, in which a single quote stands for a double quote, and sends them. */
final class Script {

    private final TestEvents events = new TestEvents();
    private final List<SinkEvent> unsent = new ArrayList<>();

    Script insert(String table, String key, String record) {
        return add(Action.INSERT, table, key, record, "{}", "[]");
    }

    Script update(String table, String key, String record, String changes, String unchanged) {
        return add(Action.UPDATE, table, key, record, changes, unchanged);
    }

    Script delete(String table, String key, String record) {
        return add(Action.DELETE, table, key, record, "{}", "[]");
    }

    Script truncate(String table) {
        return add(Action.TRUNCATE, table, "", "null", "{}", "[]");
    }

    Script add(Action action, String table, String key, String record, String changes, String unchanged) {
        unsent.add(events.add(action, table, json(key), json(record), json(changes), json(unchanged)));
        return this;
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    /** Returns the events since the last call. */
    List<SinkEvent> take() {
        List<SinkEvent> taken = List.copyOf(unsent);
        unsent.clear();
        return taken;
    }

    List<Outcome> sendTo(PostgresSink sink) {
        return sink.send(new SinkBatch(take(), 1, 1)).join();
    }

    /** Sends the events as a part of one transaction. */
    List<Outcome> sendPart(PostgresSink sink, boolean continues, boolean ends) {
        return sink.send(asPart(new SinkBatch(take(), 1, 1), continues, ends)).join();
    }

    static SinkBatch asPart(SinkBatch batch, boolean continues, boolean ends) {
        BitSet last = new BitSet();
        last.set(batch.events().size() - 1, ends);
        return batch.with(new Sequence(0, continues, last, false));
    }

    void commitTo(PostgresSink sink) {
        assertThat(sendPart(sink, false, true)).containsOnly(Outcome.ACCEPTED);
    }

    /** Adds a change of a row with the key id and these other members. */
    Script row(Action action, String table, int id, String members) {
        return add(
                action,
                table,
                "{'id':" + id + "}",
                "{'id':" + id + (members.isEmpty() ? "" : ",") + members + "}",
                "{}",
                "[]");
    }

    void writeTo(PostgresSink sink) {
        int count = unsent.size();
        assertThat(sendTo(sink)).isEqualTo(Collections.nCopies(count, Outcome.ACCEPTED));
    }

    /** Returns the outcome of the first event that is not accepted, which must be the one at this index. */
    Outcome failAt(int index, PostgresSink sink) {
        List<Outcome> outcomes = sendTo(sink);
        assertThat(outcomes).hasSize(index + 1);
        assertThat(outcomes.subList(0, index)).allMatch(Outcome::isAccepted);
        return outcomes.get(index);
    }
}
