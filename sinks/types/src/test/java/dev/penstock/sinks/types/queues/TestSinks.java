package dev.penstock.sinks.types.queues;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.base.aws.SinkCredentials;
import dev.penstock.base.httpclient.AddressRule;
import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointProxy;
import dev.penstock.base.httpclient.HttpEndpointClient;
import dev.penstock.base.net.EventLoops;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes sinks of one type from the members of requests, as a node that allows only loopback does, and closes them after each test. */
public final class TestSinks implements AfterEachCallback {

    private final SinkType type;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private HttpEndpointClient http;
    private TaggedFields fields = TaggedFields.NONE;
    private SinkCredentials aws = SinkCredentials.NONE;
    private AddressRule rule = AddressRule.allowing(List.of("127.0.0.1"));

    public TestSinks(SinkType type) {
        this.type = type;
    }

    public void forbidLoopback() {
        rule = AddressRule.allowing(List.of());
    }

    /** Sets the tagged fields of the groups of later sinks. */
    public void store(TaggedFields ofGroup) {
        fields = ofGroup;
    }

    public void lend(SinkCredentials credentials) {
        aws = credentials;
    }

    /** @param members in the flow style of YAML, without braces */
    public Sink named(String name, String members) {
        Sink sink = destination(name, members).sinks().get();
        opened.push(sink::close);
        return sink;
    }

    public Destination destination(String name, String members) {
        try {
            ObjectNode request = (ObjectNode) new YAMLMapper().readTree("{timeout: 3m, " + members + "}");
            type.normalize(request);
            GroupConfig group = new GroupConfig.Builder()
                    .ordering(GroupConfig.Ordering.KEY)
                    .build()
                    .withSettings(fields);
            return type.destination(
                    new SinkConfig(name, "test", "main", group, SettingValues.read(type.allSettings(), request)),
                    ports());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SinkPorts ports() {
        SinkPorts none = TestPorts.OFFLINE;
        return new SinkPorts(
                rule::allows,
                request -> http().send(request),
                none.confirmLeader(),
                none.wallClock(),
                none.state(),
                none.sources(),
                none.databasePassword(),
                aws,
                none.writes());
    }

    private synchronized EndpointClient http() {
        if (http == null) {
            EventLoops loops = new EventLoops(1);
            opened.push(loops);
            try {
                http = HttpEndpointClient.open(
                        loops, rule, Optional.empty(), EndpointProxy.parse(EndpointProxy.NONE), 100);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            opened.push(http);
        }
        return http;
    }

    public static List<Outcome> send(Sink sink, SinkEvent... events) throws Exception {
        return sink.send(new SinkBatch(List.of(events), 1, 1)).join();
    }

    public static void write(Sink sink, SinkEvent... events) throws Exception {
        assertThat(send(sink, events)).hasSize(events.length).containsOnly(Outcome.ACCEPTED);
    }

    /** Tests the sink for the tables orders and customers. */
    public static Outcome check(Sink sink) throws Exception {
        TestEvents samples = new TestEvents();
        return sink.check(List.of(samples.insert("orders", "null"), samples.insert("customers", "null")))
                .join();
    }

    public static void assertFault(Outcome outcome, Outcome.Fault fault, String... words) {
        assertThat(outcome.reason()).contains(words);
        assertThat(outcome.fault()).as(outcome.reason()).isEqualTo(fault);
    }

    /** Adds an update of an order, with a note of this length. */
    public static SinkEvent update(TestEvents events, int id, int noteLength) {
        return events.add(
                Action.UPDATE,
                "orders",
                "{\"id\":" + id + "}",
                "{\"id\":" + id + ",\"note\":\"" + "x".repeat(noteLength) + "\"}",
                "{}",
                "[]");
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }
}
