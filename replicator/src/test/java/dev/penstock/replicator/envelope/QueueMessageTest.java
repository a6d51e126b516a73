package dev.penstock.replicator.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SendOptions;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueMessageTest {

    private static QueueMessage facts(String prefix, String content) {
        byte[] padded = ("{{" + content + "}}").getBytes(StandardCharsets.UTF_8);
        return QueueMessage.of(new PgOutputMessage.Logical(true, new Lsn(1), prefix, padded, 2, padded.length - 2));
    }

    @Test
    void shouldHaveNoFactsOfOtherMessages() {
        assertThat(facts("app", "{\"body\":\"x\"}")).isEqualTo(new QueueMessage(0, SendOptions.NONE, Map.of()));
        assertThat(facts("penstock.hb", "").keyHash()).isZero();
        assertThat(facts("penstock:x:jobs", "").keyHash()).isZero();
    }

    @Test
    void shouldReadGroupDelayAndDeduplication() {
        QueueMessage plain = facts("penstock:m:jobs", "{\"body\":\"x\"}");
        QueueMessage full = facts(
                "penstock:m:jobs",
                " { \"uuid\" : \"6f9619ff-8b86-d011-b42d-00c04fc964ff\",\"attributes\":{\"a\":{\"DataType\":\"String\","
                        + "\"StringValue\":\"\\u00e4\\ud83d\\ude00\",\"n\":[1,-2.5e3,true,null,{}]}},\n\"delay\":900,"
                        + "\"group\":\"g\\u0031\",\"dedup\":\"d\",\"body\":\"\\\"ä\\\\\"}\t");

        assertThat(plain.options()).isEqualTo(SendOptions.NONE);
        assertThat(full.options().delaySeconds()).isEqualTo(900);
        assertThat(full.options().hasDeduplication()).isTrue();
        assertThat(full.keyHash())
                .isNotEqualTo(plain.keyHash())
                .isEqualTo(facts("penstock:m:jobs.fifo", "{\"group\":\"g1\",\"body\":\"\"}")
                        .keyHash());
    }

    @Test
    void shouldTakeMessagesWithoutAGroupAsOfOne() {
        long ofDefault = facts("penstock:m:jobs", "{\"group\":\"default\",\"body\":\"\"}")
                .keyHash();

        assertThat(facts("penstock:q:jobs", "raw").keyHash()).isEqualTo(ofDefault);
        assertThat(facts("penstock:q:jobs.fifo", "raw").keyHash()).isEqualTo(ofDefault);
        assertThat(facts("penstock:m:jobs", "no envelope").keyHash()).isEqualTo(ofDefault);
        assertThat(facts("penstock:m:jobs", "{\"group\":null,\"body\":\"\"}").keyHash())
                .isEqualTo(ofDefault);
        assertThat(facts("penstock:q:other", "raw").keyHash()).isNotEqualTo(ofDefault);
    }

    @Test
    void shouldDetectDuplicatesWithinOneQueueOnly() {
        SendOptions first =
                facts("penstock:m:jobs", "{\"dedup\":\"d\",\"body\":\"1\"}").options();

        assertThat(facts("penstock:m:jobs.fifo", "{\"body\":\"2\",\"dedup\":\"d\",\"group\":\"g\"}")
                        .options())
                .isEqualTo(first);
        assertThat(facts("penstock:m:jobs", "{\"dedup\":\"e\",\"body\":\"1\"}").options())
                .isNotEqualTo(first);
        assertThat(facts("penstock:m:other", "{\"dedup\":\"d\",\"body\":\"1\"}").options())
                .isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "\"x\"",
                "{\"delay\":1}",
                "{\"delay\":1,\"body\":null}",
                "{\"delay\":1,\"body\":{}}",
                "{\"delay\":1,\"body\":\"x\"",
                "{\"delay\":1,\"body\":\"x\"}}",
                "{\"delay\":1,\"body\":\"x\",}",
                "{\"delay\":1,,\"body\":\"x\"}",
                "{\"delay\":1 \"body\":\"x\"}",
                "{\"delay\":\"1\",\"body\":\"x\"}",
                "{\"delay\":1.0,\"body\":\"x\"}",
                "{\"delay\":01,\"body\":\"x\"}",
                "{\"delay\":-1,\"body\":\"x\"}",
                "{\"delay\":86401,\"body\":\"x\"}",
                "{\"delay\":99999999999999999999,\"body\":\"x\"}",
                "{\"delay\":1,\"delay\":2,\"body\":\"x\"}",
                "{\"delay\":1,\"body\":\"x\",\"other\":1}",
                "{\"delay\":1,\"body\":\"x\",\"\":1}",
                "{\"delay\":1,\"body\":\"\\ud800\"}",
                "{\"delay\":1,\"body\":\"\\ud800x\"}",
                "{\"delay\":1,\"body\":\"\\x\"}",
                "{\"delay\":1,\"body\":\"\\u00g0\"}",
                "{\"delay\":1,\"body\":\"\n\"}",
                "{\"delay\":1,\"uuid\":\"x\",\"body\":\"x\"}",
                "{\"delay\":1,\"group\":\"a b\",\"body\":\"x\"}",
                "{\"delay\":1,\"group\":\"\",\"body\":\"x\"}",
                "{\"delay\":1,\"dedup\":7,\"body\":\"x\"}",
                "{\"delay\":1,\"attributes\":[],\"body\":\"x\"}",
                "{\"delay\":1,\"attributes\":{\"a\":[[[[[[[[[[]]]]]]]]]]},\"body\":\"x\"}",
                "{\"delay\":1,\"attributes\":{\"a\":1.},\"body\":\"x\"}",
                "{\"delay\":1,\"attributes\":{\"a\":nul},\"body\":\"x\"}"
            })
    void shouldTakeNothingFromWhatIsNoEnvelope(String content) {
        QueueMessage queueMessage = facts("penstock:m:jobs", content);

        assertThat(queueMessage.options()).isEqualTo(SendOptions.NONE);
        assertThat(queueMessage.marks()).containsOnlyKeys("malformed_envelope");
        assertThat(queueMessage.keyHash())
                .isEqualTo(facts("penstock:q:jobs", "").keyHash());
    }

    /** No message, whoever wrote it, may stop the source. */
    @Test
    void shouldSurviveMutatedEnvelopes() {
        Random random = new Random(7);
        byte[] envelope =
                ("{\"uuid\":\"6f9619ff-8b86-d011-b42d-00c04fc964ff\",\"attributes\":{\"a\":{\"x\":[1e5,true]}},"
                                + "\"delay\":5,\"group\":\"g\",\"dedup\":\"d\",\"body\":\"\\u00e4\\n\"}")
                        .getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < 50_000; i++) {
            byte[] mutated = envelope.clone();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                mutated[random.nextInt(mutated.length)] = (byte) random.nextInt(256);
            }
            int end = random.nextInt(10) == 0 ? random.nextInt(mutated.length + 1) : mutated.length;
            QueueMessage queueMessage =
                    QueueMessage.of(new PgOutputMessage.Logical(true, new Lsn(1), "penstock:m:jobs", mutated, 0, end));
            assertThat(queueMessage.keyHash()).isNotZero();
        }
    }

    @Test
    void shouldObeyADelayOfADayOrSayWhyNot() {
        QueueMessage message = facts("penstock:m:jobs", "{\"delay\":86400,\"body\":\"x\"}");

        assertThat(message.options().delaySeconds()).isEqualTo(86_400);
        assertThat(message.marksIn(() -> false)).isEmpty();
        assertThat(message.marksIn(() -> true)).containsOnlyKeys("ignored_delay");
        assertThat(facts("penstock:m:jobs", "{\"body\":\"x\"}").marksIn(() -> true))
                .isEmpty();
    }
}
