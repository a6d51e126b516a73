package dev.penstock.broker.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.events.EventReader;
import dev.penstock.broker.events.EventSelector;
import dev.penstock.broker.events.Events;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.ports.LocalLog;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What every sink must do. The test of a sink extends this class, and provides an empty destination for each method. */
public abstract class SinkContract {

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private final Events events = Events.open(log);
    private final SinkCalls calls = new SinkCalls();
    private long term = 1;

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

    private List<Outcome> send(Supplier<Sink> sinks, long from, int count) {
        List<RenderedEvent> batch = new EventReader(log, new BatchCache(1 << 20))
                .read("main", from, EventSelector.ALL, count, Long.MAX_VALUE)
                .events();
        SinkSpec spec = new SinkSpec("contract", 1, "", true, 0, SinkSpec.Limits.DEFAULT, sinks);
        return calls.send(spec, term, new SinkBatch(batch, 1, 1)).join();
    }

    @Test
    void shouldStoreWhatItAcceptsInOrder() throws Exception {
        events.insert(Events.ORDERS, 60);
        events.insert(Events.CUSTOMERS, 40);
        events.insert(Events.ORDERS, "{\"id\":101,\"note\":\"\\\"'; \\n Zo\u00eb\"}");

        assertThat(send(this::newSink, 0, 100)).hasSize(100).allMatch(Outcome::isAccepted);
        assertThat(send(this::newSink, 100, 1)).containsExactly(Outcome.ACCEPTED);

        assertThat(storedOffsets()).isEqualTo(LongStream.range(0, 101).boxed().toList());
    }

    @Test
    void shouldAcceptEventsAgainFromTheNextLeader() throws Exception {
        events.insert(Events.ORDERS, 3);
        send(this::newSink, 0, 2);
        calls.close();
        term++;

        assertThat(send(this::newSink, 1, 2)).containsExactly(Outcome.ACCEPTED, Outcome.ACCEPTED);

        assertThat(storedOffsets()).startsWith(0L, 1L).endsWith(2L);
    }

    @Test
    void shouldBlameTheDestinationWhileItIsDownAndGoOnAfterwards() throws Exception {
        events.insert(Events.ORDERS, 3);
        send(this::newSink, 0, 1);

        setReachable(false);
        assertThat(send(this::newSink, 1, 2)).allSatisfy(outcome -> {
            assertThat(outcome.fault()).isEqualTo(Outcome.Fault.DESTINATION);
            assertThat(outcome.reason()).isNotBlank();
        });
        setReachable(true);

        assertThat(send(this::newSink, 1, 2)).containsExactly(Outcome.ACCEPTED, Outcome.ACCEPTED);
        assertThat(storedOffsets()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldBlameSettingsThatCannotWork() throws Exception {
        events.insert(Events.ORDERS, 2);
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
        events.insert(Events.ORDERS, 2);
        send(this::newSink, 0, 1);
        Sink checked = newSink();

        assertThat(checked.check().join()).isEqualTo(Outcome.ACCEPTED);
        checked.close();

        assertThat(send(this::newSink, 1, 1)).containsExactly(Outcome.ACCEPTED);
        assertThat(storedOffsets()).containsExactly(0L, 1L);
    }
}
