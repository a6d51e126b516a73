package dev.penstock.sinks.types.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaSinkTypeTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ObjectNode request = JSON.createObjectNode();
    private GroupConfig group = new GroupConfig.Builder().build();

    private KafkaSettings settings(Map<String, Object> members) {
        request.withArray("brokers").removeAll().add("kafka.example.com:9092");
        request.setAll((ObjectNode) JSON.valueToTree(members));
        SettingValues values = SettingValues.read(new KafkaSinkType().settings(), request);
        return KafkaSinkType.settingsOf(new SinkConfig("out", "c-1", "main", group, values), TestPorts.OFFLINE);
    }

    @Test
    void shouldNameTopicsAndTransactionsAfterTheSink() {
        KafkaSettings settings = settings(Map.of());

        assertThat(settings.transactionalId()).isEqualTo("penstock-c-1-out");
        assertThat(settings.records().topicPrefix()).isEqualTo("out");
        assertThat(settings.records().envelope()).isEqualTo(RecordRules.Envelope.OTHER);
        assertThat(settings.newTopics()).isEmpty();
        assertThat(settings.access().tls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "row, insert update read, , true",
        "row, insert delete, , false",
        "row, insert update read, missed_events, false",
        "native, insert, , false"
    })
    void shouldKnowWhetherItsFormatMayHaveCostItTheDeletes(
            String format, String actions, String accepted, boolean lacks) {
        TaggedFields fields =
                SinkFields.STRICT.with(GroupConfig.TRANSFORM_TAG, ("{\"format\":\"" + format + "\"}").getBytes(UTF_8));
        group = new GroupConfig.Builder()
                .filter(new EventFilter(List.of(), List.of(actions.split(" ")), ""))
                .build()
                .withSettings(
                        accepted == null
                                ? fields
                                : fields.with(AcceptedRisks.SETTING.tag(), ("[\"" + accepted + "\"]").getBytes(UTF_8)));

        assertThat(settings(Map.of()).lacksDeletes()).isEqualTo(lacks);
    }

    @Test
    void shouldComputeTopicAndKeyAndBlameTheEventIfThatFails() {
        SinkEvent event = new TestEvents().insert("orders", "null");

        RecordRules rules = settings(Map.of("topic", "'cdc.' + metadata.table", "key", "record.note"))
                .records();

        assertThat(rules.topic().orElseThrow().apply(event)).isEqualTo("cdc.orders");
        assertThatThrownBy(() -> rules.key().orElseThrow().apply(event))
                .isInstanceOf(InvalidEventException.class)
                .hasMessageStartingWith("key: ");
    }

    @ParameterizedTest
    @CsvSource({"debezium, DEBEZIUM", "cloudevents, CLOUDEVENTS", "row, OTHER"})
    void shouldKnowTheEnvelopeOfTheTransform(String format, RecordRules.Envelope envelope) {
        JsonNode members = JSON.valueToTree(Map.of("transform", Map.of("format", format)));
        SettingValues transform = SettingValues.read(List.of(GroupSettings.TRANSFORM), members);
        group = group.withSettings(new SettingCodec(() -> Feature.LATEST_LEVEL, Optional.empty())
                .change(transform, "out", group.settings()));

        assertThat(settings(Map.of()).records().envelope()).isEqualTo(envelope);
    }

    @Test
    void shouldTakeALogin() {
        assertThat(settings(Map.of("sasl", "scram-sha-512", "user", "u", "password", "p"))
                        .access()
                        .sasl())
                .contains(new KafkaAccess.Sasl(KafkaAccess.Mechanism.SCRAM_SHA_512, "u", "p"));
    }

    @Test
    void shouldTakeOnlyACertificateThatHasItsKeyInTheSecretSetting() {
        CertificateAuthority authority = CertificateAuthority.create("c-1", Instant.now());
        CertificateAuthority.Issued client = authority.issue("n1", Instant.now());

        assertThat(settings(Map.of("tls_certificate", client.certificate(), "tls_key", client.key()))
                        .access()
                        .tls()
                        .orElseThrow()
                        .identity())
                .contains(new KafkaAccess.Identity(client.certificate(), client.key()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings(Map.of("tls_key", authority.keyPem())))
                .withMessageContaining("the key of the first certificate");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings(Map.of("tls_certificate", client.certificate() + client.key())))
                .withMessageContaining("no private key in 'tls_certificate'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    {"brokers":["kafka"]}                                  | host:port
                    {"topic":"'a'","topic_prefix":"b"}                     | but not both
                    {"topic":"metadata.tabel"}                             | ^
                    {"topic_prefix":"a b"}                                 | 'topic_prefix'
                    {"partitions":3}                                       | set 'create_topics'
                    {"create_topics":true,"compact":true,"truncate":true}  | but not both
                    {"transactional_id":"a\\nb"}                           | 'transactional_id'
                    {"user":"u","password":"p"}                            | 'sasl'
                    {"sasl":"plain","user":"u","password":"a\\u0000b"}     | NUL
                    {"iam":true,"sasl":"plain","user":"u","password":"p"}  | but not both
                    {"region":"eu-west-1"}                                 | set 'iam'
                    {"iam":true,"region":"a.example/"}                     | a region
                    {"tls_key":"-----BEGIN PRIVATE KEY-----"}              | 'tls_certificate'
                    {"tls_ca":"-----BEGIN CERTIFICATE-----"}               | 'tls_ca'
                    """)
    void shouldRefuseSettingsThatCannotWork(String members, String problem) throws IOException {
        Map<String, Object> given = JSON.readerForMapOf(Object.class).readValue(members);

        assertThatThrownBy(() -> settings(given))
                .isInstanceOfAny(Refused.class, IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}
