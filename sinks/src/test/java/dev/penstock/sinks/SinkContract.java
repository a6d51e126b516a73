package dev.penstock.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Action;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * What every sink must do. The test of a sink extends this class, and provides an empty destination for each method. The
 * events are inserts into the tables orders and customers, which have the key id and the text column note.
 */
public abstract class SinkContract {

    private final TestEvents events = new TestEvents();
    private final SinkCalls calls = new SinkCalls();
    private long term = 1;
    private long run;

    /** Returns a sink that is not open, and takes batches of 100 events. */
    protected abstract Sink newSink();

    /** Returns a sink with settings that cannot work. */
    protected abstract Sink newMisconfiguredSink();

    /** Returns the offsets of the events that the destination has stored, in the order of their arrival. */
    protected abstract List<Long> storedOffsets() throws Exception;

    /** Takes the destination down, or brings it back with its data. */
    protected abstract void setReachable(boolean reachable) throws Exception;

    @AfterEach
    void closeSink() {
        calls.close();
    }

    private void insert(String table, int rows) {
        for (int i = 0; i < rows; i++) {
            events.insert(table, "\"plain\"");
        }
    }

    private List<Outcome> send(Supplier<Sink> sinks, int from, int count) {
        return send(sinks, from, count, false, Sequence.ofSingleEvents(count).ends());
    }

    /** Begins a new run after each failure, as the runner does. */
    private List<Outcome> send(Supplier<Sink> sinks, int from, int count, boolean continues, BitSet ends) {
        SinkBatch batch =
                new SinkBatch(events.range(from, count), 1, 1).with(new Sequence(run, continues, ends, false));
        List<Outcome> outcomes = calls.send("contract", sinks, term, batch).join();
        run += outcomes.stream().allMatch(Outcome::isAccepted) ? 0 : 1;
        return outcomes;
    }

    /**
     * Returns the round trips of a batch of 60 events, in which the tables alternate and each order changes twice. It takes the lowest count of
     * some batches, because the first one connects, and a stall can only raise a count.
     */
    protected final int roundTripsOfABatch(Supplier<Sink> sinks, IntSupplier roundTrips) {
        int fewest = Integer.MAX_VALUE;
        for (int from = 0; from < 240; from += 60) {
            for (int i = 0; i < 20; i++) {
                String id = "{\"id\":" + (events.insert("orders", "\"new\"").offset() + 1);
                events.insert("customers", "\"plain\"");
                events.add(Action.UPDATE, "orders", id + "}", id + ",\"note\":\"paid\"}", "{}", "[]");
            }
            int before = roundTrips.getAsInt();
            assertThat(send(sinks, from, 60)).hasSize(60).allMatch(Outcome::isAccepted);
            fewest = Math.min(fewest, roundTrips.getAsInt() - before);
        }
        return fewest;
    }

    @Test
    void shouldStoreATransactionThatComesInParts() throws Exception {
        insert("orders", 3);

        assertThat(send(this::newSink, 0, 2, false, new BitSet())).hasSize(2).allMatch(Outcome::isAccepted);
        assertThat(send(this::newSink, 2, 1, true, Sequence.ofSingleEvents(1).ends()))
                .hasSize(1)
                .allMatch(Outcome::isAccepted);

        assertThat(storedOffsets()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldStoreWhatItAcceptsInOrder() throws Exception {
        insert("orders", 60);
        insert("customers", 40);
        events.insert("orders", "\"\\\"'; \\n Zo\u00eb\"");

        assertThat(send(this::newSink, 0, 100)).hasSize(100).allMatch(Outcome::isAccepted);
        assertThat(send(this::newSink, 100, 1)).hasSize(1).allMatch(Outcome::isAccepted);

        assertThat(storedOffsets()).isEqualTo(LongStream.range(0, 101).boxed().toList());
    }

    @Test
    void shouldAcceptEventsAgainFromTheNextLeader() throws Exception {
        insert("orders", 3);
        send(this::newSink, 0, 2);
        calls.close();
        term++;

        assertThat(send(this::newSink, 1, 2)).hasSize(2).allMatch(Outcome::isAccepted);

        assertThat(storedOffsets()).startsWith(0L, 1L).endsWith(2L);
    }

    @Test
    void shouldBlameTheDestinationWhileItIsDownAndGoOnAfterwards() throws Exception {
        insert("orders", 3);
        send(this::newSink, 0, 1);

        setReachable(false);
        assertThat(send(this::newSink, 1, 2)).allSatisfy(outcome -> {
            assertThat(outcome.fault()).isEqualTo(Outcome.Fault.DESTINATION);
            assertThat(outcome.reason()).isNotBlank();
        });
        setReachable(true);

        assertThat(send(this::newSink, 1, 2)).hasSize(2).allMatch(Outcome::isAccepted);
        assertThat(storedOffsets()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldBlameSettingsThatCannotWork() throws Exception {
        insert("orders", 2);
        Sink checked = newMisconfiguredSink();

        assertThat(checked.check().join().fault()).isEqualTo(Outcome.Fault.CONFIGURATION);
        checked.close();
        assertThat(send(this::newMisconfiguredSink, 0, 2)).allSatisfy(outcome -> {
            assertThat(outcome.fault()).isEqualTo(Outcome.Fault.CONFIGURATION);
            assertThat(outcome.reason()).isNotBlank();
        });
    }

    @Test
    void shouldCheckWithoutDisturbingASinkThatIsOpen() throws Exception {
        insert("orders", 2);
        send(this::newSink, 0, 1);
        Sink checked = newSink();

        assertThat(checked.check().join()).matches(Outcome::isAccepted);
        checked.close();

        assertThat(send(this::newSink, 1, 1)).hasSize(1).allMatch(Outcome::isAccepted);
        assertThat(storedOffsets()).containsExactly(0L, 1L);
    }
}
