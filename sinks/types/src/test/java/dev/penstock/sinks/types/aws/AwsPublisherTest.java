package dev.penstock.sinks.types.aws;

import static dev.penstock.sinks.types.queues.TestSinks.assertFault;
import static dev.penstock.sinks.types.queues.TestSinks.check;
import static dev.penstock.sinks.types.queues.TestSinks.update;
import static dev.penstock.sinks.types.queues.TestSinks.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.SinkCredentials;
import dev.penstock.base.config.SettingsFile;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.queues.StaleReports;
import dev.penstock.sinks.types.queues.TestSinks;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.sns.SnsSinkType;
import dev.penstock.sinks.types.sqs.SqsSinkType;
import dev.penstock.storage.model.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sinks")
class AwsPublisherTest {

    private static final String OWN_KEY = "access_key_id: KEY, secret_access_key: secret";

    @RegisterExtension
    final TestSinks queues = new TestSinks(new SqsSinkType());

    @RegisterExtension
    final TestSinks topics = new TestSinks(new SnsSinkType());

    private final TestEvents rows = new TestEvents();
    private final AwsStandIn aws = new AwsStandIn();

    AwsPublisherTest() throws IOException {}

    @AfterEach
    void stop() {
        aws.close();
    }

    private Sink sink(String type, String name, String login) {
        String url = "http://" + aws.address();
        return type.equals("sqs")
                ? queues.named("s", "queue_url: '%s/123456789012/%s', %s".formatted(url, name, login))
                : topics.named(
                        "s",
                        "endpoint: '%s', topic_arn: 'arn:aws:sns:eu-west-1:123456789012:%s', %s"
                                .formatted(url, name, login));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs", "sns"})
    void shouldReportWhatAFifoQueueCannotOrder(String type) throws Exception {
        StaleReports reports = new StaleReports();
        SinkBatch batch = reports.batch(
                rows.add(Action.UPDATE, "kept", "{\"id\":1}", "{\"id\":1,\"a\":2}", "{\"a\":1}", "[]"),
                rows.add(Action.UPDATE, "moved", "{\"id\":2}", "{\"id\":2}", "{\"id\":1}", "[]"),
                rows.add(Action.TRUNCATE, "emptied", "", "null", "{}", "[]"));

        assertThat(sink(type, "orders.fifo", OWN_KEY).send(batch).join())
                .hasSize(3)
                .allMatch(Outcome::isAccepted);

        assertThat(reports.reasons)
                .map(reason -> reason.substring(0, reason.indexOf(' ')))
                .containsExactly("public.moved", "public.emptied");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldAtWhatAFifoQueueCannotOrderUnlessThatIsAccepted(boolean truncates) throws Exception {
        SinkEvent[] events = {
            rows.add(Action.UPDATE, "t", "{\"id\":1}", "{\"id\":1,\"a\":2}", "{\"a\":1}", "[]"),
            truncates
                    ? rows.add(Action.TRUNCATE, "t", "", "null", "{}", "[]")
                    : rows.add(Action.UPDATE, "t", "{\"id\":2}", "{\"id\":2}", "{\"id\":1}", "[]"),
            rows.add(Action.INSERT, "t", "{\"id\":3}", "{\"id\":3}", "{}", "[]")
        };
        queues.store(SinkFields.STRICT);

        List<Outcome> outcomes = TestSinks.send(sink("sqs", "orders.fifo", OWN_KEY), events);

        assertThat(outcomes).hasSize(2).startsWith(Outcome.ACCEPTED);
        TestSinks.assertFault(outcomes.getLast(), Outcome.Fault.NEEDS_REPAIR, "public.t", "sinks skip");

        queues.store(
                SinkFields.STRICT.with(AcceptedRisks.SETTING.tag(), "[\"unordered_destination\"]".getBytes(UTF_8)));

        TestSinks.write(sink("sqs", "orders.fifo", OWN_KEY), events);
    }

    @Test
    void shouldLetANodeTryItsCredentialsWithoutARequest() {
        String queue = "queue_url: 'http://%s/123456789012/orders'".formatted(aws.address());

        queues.destination("s", queue + ", access_key_id: A, secret_access_key: b")
                .credentials()
                .run();

        assertThatThrownBy(queues.destination("s", queue).credentials()::run)
                .hasMessageContaining("no credentials for AWS");
        assertThat(aws.signatures).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs", "sns"})
    void shouldKeepTheOrderOfARowAfterOneEntryHasFailed(String type) throws Exception {
        Sink sink = sink(type, "orders.fifo", OWN_KEY);
        SinkEvent[] changes = {update(rows, 1, 1), update(rows, 1, 1), update(rows, 2, 1)};
        aws.entryErrors.put(changes[0].id(), "InternalError");

        assertFault(TestSinks.send(sink, changes).get(0), Fault.DESTINATION, "InternalError");
        aws.entryErrors.clear();
        write(sink, changes);

        assertThat(aws.stored).containsExactly(changes[2].id(), changes[0].id(), changes[1].id());
    }

    @ParameterizedTest
    @CsvSource({
        "sqs, RequestThrottled, DESTINATION, Throttled",
        "sqs, KmsThrottled, DESTINATION, Throttled",
        "sqs, InvalidClientTokenId, CONFIGURATION, correct access_key_id",
        "sqs, AccessDeniedException, NEEDS_REPAIR, sqs:SendMessage",
        "sqs, InvalidMessageContents, INVALID_EVENT, InvalidMessageContents",
        "sns, SignatureDoesNotMatch, CONFIGURATION, secret_access_key",
        "sns, AuthorizationError, NEEDS_REPAIR, sns:Publish",
        "sns, KMSDisabled, NEEDS_REPAIR, KMS key"
    })
    void shouldBlameByTheCode(String type, String code, Fault fault, String words) throws Exception {
        Sink sink = sink(type, "orders", OWN_KEY);
        write(sink, update(rows, 1, 1));
        aws.requestError = code;

        assertFault(TestSinks.send(sink, update(rows, 1, 1)).get(0), fault, words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqs", "sns"})
    void shouldUseAndRenewTheRoleOnlyForAListedDestination(String type, @TempDir Path directory) throws Exception {
        String section =
                "aws: { credentials: container, region: eu-west-1, endpoint: 'http://%1$s/role', sinks: ['%1$s/123456789012/orders'] }"
                        .formatted(aws.address());
        SinkCredentials role = new SinkCredentials(SettingsFile.load(directory, SettingsFile.MINIMAL + section)
                .aws()
                .map(settings -> new AwsIdentity(settings, Clock.systemUTC())));
        queues.lend(role);
        topics.lend(role);
        SinkEvent event = update(rows, 1, 1);

        assertFault(check(sink(type, "payroll", "")), Fault.CONFIGURATION, "/123456789012/payroll to aws.sinks");
        assertThat(aws.signatures).isEmpty();

        Sink sink = sink(type, "orders", "");
        aws.requestError = "ExpiredToken";
        assertFault(TestSinks.send(sink, event).get(0), Fault.DESTINATION, "new credentials");
        aws.requestError = "";
        write(sink, event);
        assertThat(aws.signatures).last().asString().contains("Credential=ROLE2/", "/eu-west-1/" + type);
    }
}
