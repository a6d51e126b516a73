package dev.penstock.broker.features.destinations;

import static dev.penstock.broker.features.destinations.MemorySinkType.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.HeldEvent;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.engine.sinks.SteppedSinks;
import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.TestPorts;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored sinks with their runner, in virtual time. Only the sink with the name {@code hanging} has a real thread. */
class StoredSinksTest implements SinkObserver {

    private static final String MASTER_KEY = "a master key of 32 characters or more";

    private final SteppedSinks stepped = new SteppedSinks();
    private final Events events = Events.open(stepped.log);
    private final MemorySinkType type = new MemorySinkType();
    private final SinkService service = service(stepped, MASTER_KEY);
    private final StoredSinks sinks =
            new StoredSinks(service, this, new ServedSinks.Observed(), Scratch.ofThisMachine());
    private final ExecutorService thread = SinkTask.newThread("hanging");
    private final List<String> counted = new ArrayList<>();
    private Set<String> disabled = Set.of();
    private SinkTask task;

    @BeforeEach
    void start() {
        run(sinks);
    }

    private void run(StoredSinks catalog) {
        task = stepped.newTask(catalog, () -> 0.5, 100, name -> name.equals("hanging") ? thread : stepped.newThread());
        task.start();
    }

    /** Runs the same state under another cluster id. */
    private void restoreAs(String cluster) {
        var unused = task.drain();
        stepped.pass(2_000);
        SinkDestinations old = service.destinations();
        SinkDestinations destinations = new SinkDestinations(old.types(), old.ports(), old.codec(), cluster);
        run(new StoredSinks(
                new SinkService(stepped.groups.service(), destinations),
                this,
                new ServedSinks.Observed(),
                Scratch.ofThisMachine()));
    }

    @AfterEach
    void stopThread() {
        thread.shutdownNow();
    }

    @Override
    public void sent(String sink, Attempt attempt) {
        int accepted = attempt.accepted();
        int rejected = attempt.rejected();
        int failed = attempt.events().size() - accepted - rejected;
        counted.add(sink + " " + accepted + " " + rejected + " " + failed);
    }

    @Override
    public void existing(Set<String> all, Set<String> disabledNow) {
        disabled = disabledNow;
    }

    private SinkService service(SteppedSinks on, String masterKey) {
        SettingCodec codec = new SettingCodec(on.log, Optional.of(new MasterKey(masterKey)));
        return new SinkService(
                on.groups.service(),
                new SinkDestinations(
                        List.of(type), TestPorts.of(TestPorts.OFFLINE.http(), on.wallClock, on.log), codec, "demo"));
    }

    private SettingValues values(Map<String, Object> members) {
        return SettingValues.read(type.settings(), new ObjectMapper().<JsonNode>valueToTree(members));
    }

    private SinkService.Wanted wanted(String name, String host, String password) {
        GroupConfig group =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();
        return new SinkService.Wanted(
                name, "main", type, group, values(Map.of("endpoint", "mem://" + host, "password", password)));
    }

    private boolean add(String name, String host, String password) {
        boolean existed = service.create(wanted(name, host, password), new StartPosition.Earliest())
                .join()
                .group()
                .existed();
        stepped.run();
        return existed;
    }

    private void update(SinkService by, String name, Map<String, Object> members) {
        GroupChange none = new GroupChange.Builder().build();
        by.update(name, new SinkService.Change(stepped.group(name).id(), none, values(members)))
                .join();
    }

    private static void storeThePlaceAsBelowLevel8(SteppedSinks cluster, GroupState sink) {
        ByteWriter settings = new ByteWriter(256);
        ModelCodec.writeFields(settings, SinkFields.of(sink.config()).settings());
        long place = Digests.fingerprint(settings.toBytes());
        cluster.groups
                .service()
                .record(sink, SinkRecord.Kind.WRITTEN, (view, now) -> {
                    Written was = Written.of(view, now);
                    return new Written(was.generation(), place, was.next(), was.leftOut()).encoded();
                })
                .join();
    }

    @ParameterizedTest
    @CsvSource({"false,password,correct horse,false", "true,password,new,false", "true,endpoint,mem://other,true"})
    void shouldTellAnEmptiedDestinationFromANewOneAfterAnUpgrade(
            boolean wasChecked, String setting, String value, boolean isNew) {
        // given
        SteppedSinks old = new SteppedSinks();
        Events.open(old.log).insert(Events.ORDERS, 1);
        SinkService released = service(old, MASTER_KEY);
        released.create(wanted("copy", "one", MemorySinkType.PASSWORD), new StartPosition.Earliest())
                .join();
        old.newTask(
                        new StoredSinks(released, this, new ServedSinks.Observed(), Scratch.ofThisMachine()),
                        () -> 0.5,
                        100,
                        name -> old.newThread())
                .start();
        old.pass(2_000);
        GroupState sink = old.group("copy");
        storeThePlaceAsBelowLevel8(old, sink);
        Rewinds rewinds = new Rewinds(released);

        // when
        if (wasChecked) {
            rewinds.check(released.named("copy"));
        }
        released.update(
                        "copy",
                        new SinkService.Change(sink.id(), SinkService.NO_CHANGE, values(Map.of(setting, value))))
                .join();

        // then
        assertThat(rewinds.resumesAt(sink, sink.generation(), 0).isAccepted()).isEqualTo(isNew);
    }

    private SinkFields fields(String name) {
        return SinkFields.of(stepped.group(name).config());
    }

    private SinkStatus status(String name) {
        return sinks.seen(service.named(name));
    }

    @Test
    void shouldWriteToEachDestinationAndStoreNoSecretInPlainText() {
        events.insert(Events.ORDERS, 2);
        add("one", "a", PASSWORD);
        add("two", "b", PASSWORD);
        events.insert(Events.CUSTOMERS, 1);
        stepped.run();

        assertThat(type.offsets("a")).containsExactly(0L, 1L, 2L).isEqualTo(type.offsets("b"));
        assertThat(stepped.group("one").unsettledRows()).isZero();
        assertThat(stepped.group("one").config().settings().get(11))
                .asString(StandardCharsets.ISO_8859_1)
                .contains("mem://a")
                .doesNotContain(PASSWORD);
    }

    @Test
    void shouldDisableASinkWithAWrongPasswordUntilItsGroupIsResumed() {
        events.insert(Events.ORDERS, 2);
        add("one", "a", "hunter2");
        stepped.pass(2_000);

        assertThat(fields("one").disabled()).isEqualTo("the password *** is wrong");
        assertThat(disabled).containsExactly("one");
        assertThat(add("one", "a", "hunter2")).as("the same sink exists").isTrue();

        update(service, "one", Map.of("password", PASSWORD));
        stepped.groups
                .service()
                .update("one", new GroupChange.Builder().paused(false).build())
                .join();
        stepped.pass(2_000);

        assertThat(fields("one").disabled()).isEmpty();
        assertThat(disabled).isEmpty();
        assertThat(type.offsets("a")).containsExactly(0L, 1L);
        assertThat(type.batches("a").get(0).deliveries()).isOne();
    }

    @Test
    void shouldNotCallASinkDisabledThatAnOperatorHasPaused() {
        events.insert(Events.ORDERS, 1);
        add("one", "a", "hunter2");
        add("two", "b", "hunter2");
        stepped.pass(2_000);

        service.pause("one", true).join();
        stepped.pass(1_000);

        assertThat(disabled).containsExactly("two");
        assertThat(stepped.group("one").paused()).isTrue();
    }

    @Test
    void shouldSayWhyASinkFailsUntilItIsMoved() {
        events.insert(Events.ORDERS, 2);
        add("one", "down", PASSWORD);
        stepped.pass(100_000);

        assertThat(status("one").failure().whole()).isEqualTo("java.io.IOException: no route to mem://me:***@down");
        assertThat(fields("one").failingSinceWallMillis()).isPositive();
        assertThat(counted).containsOnly("one 0 0 2");

        update(service, "one", Map.of("endpoint", "mem://a"));
        stepped.run();

        assertThat(type.offsets("a")).containsExactly(0L, 1L);
        assertThat(status("one"))
                .isEqualTo(new SinkStatus("mem://a", Failure.NONE, Failure.NONE, Optional.empty(), false, 0));
        assertThat(fields("one").failingSinceWallMillis()).isZero();
    }

    @Test
    void shouldShowTheEventThatHoldsASink() {
        type.verdict = event -> event.offset() == 1 ? Outcome.invalid("the limit is 1 MB") : Outcome.ACCEPTED;
        events.insert(Events.ORDERS, 4);

        add("one", "a", PASSWORD);

        assertThat(status("one").failure().whole()).isEqualTo("the limit is 1 MB");
        assertThat(status("one").held()).map(HeldEvent::offset).hasValue(1L);
        assertThat(counted).containsExactly("one 1 1 2");
    }

    @Test
    void shouldNotCallASinkFailingWhoseEventsASeekHasPassed() {
        events.insert(Events.ORDERS, 2);
        add("one", "down", PASSWORD);
        stepped.pass(100_000);

        stepped.groups.service().seek("one", new StartPosition.Latest(), false).join();
        stepped.pass(1_000);

        assertThat(status("one").failure().whole()).isEmpty();
        assertThat(fields("one").failingSinceWallMillis()).isZero();
    }

    @Test
    void shouldTellASinkWhereItsGroupStands() {
        type.verdict = event -> event.offset() == 2 ? Outcome.rejected("not yet") : Outcome.ACCEPTED;
        events.insert(Events.ORDERS, 3);
        add("one", "a", PASSWORD);
        events.insert(Events.CUSTOMERS, 1);
        stepped.pass(500);
        service.delete("one").join();
        add("one", "b", PASSWORD);

        assertThat(type.batches("a")).map(SinkBatch::lowWatermark).containsExactly(0L, 2L);
        SinkBatch.Origin first = type.batches("a").get(0).origin();
        SinkBatch.Origin again = type.batches("b").get(0).origin();
        assertThat(again.stream()).isNotEmpty().isEqualTo(first.stream());
        assertThat(again.group()).isNotEqualTo(first.group());
    }

    @Test
    void shouldBeAnotherGroupToTheDestinationAfterARestore() {
        events.insert(Events.ORDERS, 1);
        add("one", "a", PASSWORD);

        restoreAs("restored");
        events.insert(Events.ORDERS, 1);
        stepped.pass(2_000);

        assertThat(type.batches("a"))
                .map(batch -> batch.origin().group())
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldStopOnceAfterARestoreIfOffsetsAreVersions() {
        type.versioned = true;
        events.insert(Events.ORDERS, 1);
        add("one", "a", PASSWORD);

        restoreAs("restored");
        events.insert(Events.ORDERS, 1);
        stepped.pass(2_000);

        assertThat(type.offsets("a")).containsExactly(0L);
        assertThat(disabled).containsExactly("one");
        assertThat(fields("one").disabled()).contains("restored from a backup", "delete the indexes");

        service.pause("one", false).join();
        stepped.pass(2_000);

        assertThat(type.offsets("a")).containsExactly(0L, 1L);
    }

    @Test
    void shouldKeepAGapUntilItIsAccepted() {
        add("one", "a", PASSWORD);
        add("two", "b", PASSWORD);
        events.insert(Events.ORDERS, 1);
        events.gap();
        events.insert(Events.ORDERS, 1);
        stepped.pass(2_000);

        service.acceptGap("one").join();

        assertThat(type.offsets("a")).containsExactly(0L, 1L, 2L);
        assertThat(fields("one").gap()).isEmpty();
        assertThat(fields("two").gap()).map(SinkFields.Gap::offset).hasValue(1L);
    }

    @Test
    void shouldShowACallThatHangsWhileOthersGoOn() {
        CompletableFuture<Outcome> socket = new CompletableFuture<>();
        type.verdict = event -> Thread.currentThread().getName().equals("hanging") ? socket.join() : Outcome.ACCEPTED;
        events.insert(Events.ORDERS, 1_000);
        add("hanging", "a", PASSWORD);
        add("two", "b", PASSWORD);
        await().until(() -> !type.batches("a").isEmpty());
        long held = stepped.memory.bytes();
        assertThat(status("hanging").hangs()).isFalse();

        for (int i = 0; i < 4; i++) {
            events.insert(Events.ORDERS, 1_000);
            stepped.pass(10_000);
        }

        assertThat(status("hanging").hangs()).isTrue();
        assertThat(type.offsets("b")).hasSize(5_000);
        assertThat(type.batches("a")).hasSize(1);
        assertThat(stepped.memory.bytes()).isPositive().isLessThanOrEqualTo(held);

        socket.complete(Outcome.ACCEPTED);
        CompletableFuture.runAsync(() -> {}, thread).join();
        stepped.pass(1_000);

        assertThat(status("hanging").hangs()).isFalse();
    }

    @Test
    void shouldSendNothingWithAnotherMasterKeyUntilTheSecretIsSetAgain() {
        events.insert(Events.ORDERS, 1);
        service(stepped, "another master key, which is long enough")
                .create(wanted("one", "a", PASSWORD), new StartPosition.Earliest())
                .join();
        stepped.pass(2_000);

        assertThat(status("one").fault().whole()).contains("'password' of sink one", "another master key");
        assertThat(type.offsets("a")).isEmpty();
        stepped.log.lead(false);
        stepped.run();
        assertThat(status("one").fault().whole()).as("on a follower").isEmpty();
        stepped.log.lead(true);

        update(service, "one", Map.of("password", PASSWORD));
        stepped.run();

        assertThat(type.offsets("a")).containsExactly(0L);
    }

    @Test
    void shouldNotGiveAwayASecretByHidingItWhereItIsShownAnyway() {
        Secrets secrets = new Secrets(values(Map.of("endpoint", "mem://shop", "password", "shop")), "mem://shop");

        assertThat(secrets.hideIn("database shop is down")).isEqualTo("database shop is down");
    }
}
