package dev.penstock.sinks.types.kafka;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sequence;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.IamLogin;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/** Settings that a test changes field by field. Each instance has topics and a transactional id of its own. */
final class TestSettings {

    private static final AtomicLong RUNS = new AtomicLong();

    final String name = "t" + UUID.randomUUID();
    String broker;
    KafkaAccess.Tls tls;
    KafkaAccess.Sasl sasl;
    IamLogin iam;
    Predicate<InetAddress> addresses = InetAddress::isLoopbackAddress;
    Function<SinkEvent, String> topic;
    Function<SinkEvent, String> key;
    boolean tombstones = true;
    boolean truncates;
    boolean isStrict = true;
    boolean lacksDeletes;
    RecordRules.Envelope envelope = RecordRules.Envelope.OTHER;
    KafkaSettings.NewTopics newTopics = new KafkaSettings.NewTopics(0, 0, false);
    KafkaSettings.ExactlyOnce exactlyOnce = KafkaSettings.ExactlyOnce.PREFERRED;
    String compression = "none";
    long timeoutMillis = TestKafka.TIMEOUT.toMillis();

    TestSettings(int port) {
        broker = "127.0.0.1:" + port;
    }

    /** Lets the client give up after ten seconds, as it does by default, for a test that waits for this. */
    TestSettings withDefaultTimeout() {
        timeoutMillis = 30_000;
        return this;
    }

    String topicOf(String table) {
        return name + ".public." + table;
    }

    KafkaSettings build() {
        return new KafkaSettings(
                new KafkaAccess(
                        List.of(broker),
                        Optional.ofNullable(tls),
                        Optional.ofNullable(sasl),
                        Optional.ofNullable(iam),
                        addresses),
                name,
                exactlyOnce,
                new RecordRules(
                        name, Optional.ofNullable(topic), Optional.ofNullable(key), tombstones, truncates, envelope),
                Optional.ofNullable(newTopics),
                compression,
                timeoutMillis,
                isStrict,
                lacksDeletes);
    }

    /** Returns the sink of a node that stays the leader. */
    KafkaSink newSink() {
        return new KafkaSink(build(), CompletableFuture::completedFuture);
    }

    Outcome check() {
        return newSink().check().join();
    }

    /** Sends one batch through a new sink. */
    List<Outcome> send(SinkEvent... events) throws InterruptedException {
        KafkaSink sink = newSink();
        try {
            Outcome opened = sink.open(1);
            return opened.isAccepted() ? send(sink, events).join() : List.of(opened);
        } finally {
            sink.close();
        }
    }

    static CompletableFuture<List<Outcome>> send(KafkaSink sink, SinkEvent... events) {
        return sink.send(inRun(newRun(), new SinkBatch(List.of(events), 1, 1), false));
    }

    static long newRun() {
        return RUNS.incrementAndGet();
    }

    static SinkBatch inRun(long run, SinkBatch batch, boolean redriven) {
        return batch.with(new Sequence(run, false, batch.sequence().ends(), redriven));
    }
}
