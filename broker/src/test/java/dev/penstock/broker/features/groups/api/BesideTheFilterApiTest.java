package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.events.StoredTransforms;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.expressions.formats.Format;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

/** A reader gets nothing of the rows that its filter does not select, over the wire. */
class BesideTheFilterApiTest extends OnTestNode {

    private static final String MINE = "'filter':{'tables':['public.orders'],'where':'record.status == `mine`'}";
    private static final String ORDERS = "'filter':{'tables':['public.orders']}";
    private static final String INCLUDE = "'include':{'public.orders':['id']}";

    private JsonNode call(int status, String key, String method, String path, String body) throws IOException {
        RawClient.RawResponse response =
                client.call(method, path, key, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return new ObjectMapper().readTree(response.text());
    }

    private JsonNode admin(int status, String method, String path, String body) throws IOException {
        return call(status, TestNode.ADMIN, method, path, body);
    }

    private JsonNode create(String name, String members) throws IOException {
        return admin(201, "POST", "/v1/groups", "{'name':'" + name + "'," + members + "}");
    }

    private JsonNode receive(String group) throws IOException {
        return admin(200, "POST", "/v1/groups/" + group + "/receive", "{'max':100}");
    }

    private String consumerOf(String group) {
        return "Bearer " + group + "."
                + node.keys
                        .create(Optional.of(group), List.of("consume:" + group))
                        .join()
                        .secret();
    }

    /** A row enters the filter with a new key and a new note. */
    private void enter() {
        RowChanges changes = new RowChanges(node.stored);
        changes.context("{\"user\":\"clerk\"}");
        changes.table("orders", Relation.Identity.FULL).update(row(777_001, "theirs", "secret"), row(1, "mine", "new"));
        changes.commit();
    }

    /** Stores a group as a release without these defaults has done. */
    private void createFormer(String name, String where, TaggedFields settings) {
        GroupConfig config = new GroupConfig.Builder()
                .filter(new EventFilter(List.of("public.orders"), List.of(), where))
                .ordering(GroupConfig.Ordering.KEY)
                .build()
                .withSettings(settings);
        GroupCommand.CreateGroup create = new GroupCommand.CreateGroup(name, 1, new StartPosition.Earliest(), config);
        node.stored
                .append(new GroupCommand.CreateGroupWithParts(create, new TreeMap<>(), GroupParts.NONE))
                .join();
    }

    private DeadLetterTask deadLetterTask(ScheduledExecutorService scheduler) {
        return new DeadLetterTask(
                node.stored,
                node.stored,
                scheduler,
                new LargeEventTurn(),
                node.stored.leadership().term(),
                System::nanoTime);
    }

    private void storeDeadLetters(String group, long count) {
        try (ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
                DeadLetterTask _ = deadLetterTask(scheduler)) {
            await().until(() -> node.groups.state(group).deadLetters() == count
                    && node.groups.state(group).exhausted() == 0);
        }
    }

    @Test
    void shouldWithholdTheOldValuesOfARowThatEntersInEveryFormat() throws IOException {
        for (Format format : Format.values()) {
            create(format.word(), MINE + ",'transform':{'format':'" + format.word() + "'}");
        }
        create("body", MINE + ",'transform':{'body':'[changes, event.metadata.changes_withheld]'}");
        create("renaming", MINE + ",'transform':{'rename':{'public.orders':{'note':'text'}}}");
        create("asking", MINE + ",'hide_unmatched':false");
        create("both", MINE.replace("== `mine`", "!= `other`"));

        enter();

        for (Format format : Format.values()) {
            String message = receive(format.word()).findPath("event").toString();
            assertThat(message).contains("mine").doesNotContain("secret", "777001");
            assertThat(message.contains("changes_withheld")).as(message).isEqualTo(format != Format.ROW);
        }
        assertThat(receive("body").findPath("event")).hasToString("[{\"status\":\"theirs\"},[\"id\",\"note\"]]");
        assertThat(receive("renaming").findPath("changes_withheld")).hasToString("[\"id\",\"text\"]");
        for (String group : List.of("asking", "both")) {
            assertThat(receive(group).toString()).contains("secret", "777001").doesNotContain("changes_withheld");
        }
    }

    @Test
    void shouldKeepTheOldKeyForAReaderThatMayHaveTheRow() throws IOException {
        create("cache", MINE.replace("mine", "theirs") + ",'remove_unmatched':true");
        admin(200, "PATCH", "/v1/groups/cache", "{" + MINE + "}");

        enter();

        assertThat(receive("cache").findPath("changes")).hasToString("{\"id\":777001,\"status\":\"theirs\"}");
    }

    @Test
    void shouldGiveACopyTheOldRowOnlyToFindItsPlace() throws IOException {
        create("copy", MINE + ",'transform':{'body':'changes'}");
        enter();

        try (MachineView view = node.stored.openView()) {
            GroupEvent update = new GroupEvent(LogBatch.read(view, 1, 0).orElseThrow(), 0, 0);
            RenderedEvent ofCopy = EventRenderer.forCopy(view, node.groups.state("copy"), new StoredTransforms())
                    .render(update);
            RenderedEvent oldKey =
                    EventRenderer.forGroup(view, node.groups.state("copy")).render(update.removalOfOldKey());

            assertThat(ofCopy.json()).asString().contains("777001", "secret");
            assertThat(ofCopy.body()).asString().isEqualTo("{\"status\":\"theirs\"}");
            assertThat(oldKey.json()).asString().contains("777001").doesNotContain("secret");
        }
    }

    @Test
    void shouldPassOnADeadLetterWithoutTheOldValues() throws IOException {
        create("parked", "'filter':{'tables':['public.orders'],'actions':['truncate']}");
        create("mine", MINE + ",'max_deliveries':1,'dead_letter_group':'parked'");
        enter();

        node.groups.fail("mine", 1);
        storeDeadLetters("mine", 0);

        assertThat(receive("parked").toString()).contains("changes_withheld").doesNotContain("secret");
    }

    @Test
    void shouldLetATokenNeitherShowNorTestTheOldValues() throws IOException {
        String hiding = admin(201, "POST", "/v1/streams/main/tokens", "{'start':'earliest'," + MINE + "}")
                .path("token")
                .asText();
        String showing = admin(
                        201,
                        "POST",
                        "/v1/streams/main/tokens",
                        "{'start':'earliest','hide_unmatched':false," + MINE + "}")
                .path("token")
                .asText();
        String guess = "&where=changes.note%20like%20%27s%25%27";

        enter();

        assertThat(browse(hiding)).contains("changes_withheld", "theirs").doesNotContain("secret");
        assertThat(browse(hiding + guess)).isEqualTo("[]");
        assertThat(browse(showing + guess)).contains("secret");
    }

    private String browse(String query) throws IOException {
        return client.send("GET /v1/streams/main?token=" + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                .response()
                .text();
    }

    @Test
    void shouldShowAnUndecidedEventOnlyToAnAdministrator() throws IOException {
        create("acme", "'filter':{'tables':['public.orders'],'where':'record.note == `acme`'}");
        String key = consumerOf("acme");
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.DEFAULT).update(1, "rival", RowChanges.UNCHANGED);
        changes.commit();

        // The receive fails, because no task stores the dead letter yet.
        admin(503, "POST", "/v1/groups/acme/receive", "{}");
        await().until(() -> node.groups.state("acme").exhausted() == 1);
        assertOnlyForAdministrator(key, "messages?events=true");

        storeDeadLetters("acme", 1);
        for (String list : List.of(
                "dead-letters?events=true",
                "dead-letters/0",
                "messages?state=dead&events=true",
                "dead-letters?search=rival")) {
            assertOnlyForAdministrator(key, list);
        }
        assertThat(call(200, key, "GET", "/v1/groups/acme/dead-letters?search=rival", "")
                        .path("dead_letters"))
                .isEmpty();

        admin(200, "POST", "/v1/groups/acme/redrive", "{}");
        assertOnlyForAdministrator(key, "messages?events=true");
    }

    private void assertOnlyForAdministrator(String key, String list) throws IOException {
        assertThat(admin(200, "GET", "/v1/groups/acme/" + list, "").toString()).contains("rival");
        assertThat(call(200, key, "GET", "/v1/groups/acme/" + list, "").toString())
                .doesNotContain("rival");
    }

    @Test
    void shouldNotDeliverAnUndecidedEventThatWasMovedToAnotherGroup() throws IOException {
        create("acme", "'filter':{'tables':['public.orders'],'where':'record.note == `acme`'}");
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.DEFAULT).update(1, "rival", RowChanges.UNCHANGED);
        changes.commit();
        create("other", MINE);

        try (ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
                DeadLetterTask _ = deadLetterTask(scheduler)) {
            receive("acme");
            await().until(() -> node.groups.state("acme").deadLetters() == 1);
            node.stored
                    .append(new DeadLetterCommand.Redrive(
                            node.groups.state("acme").id(),
                            node.groups.state("other").id(),
                            new long[] {0}))
                    .join();

            assertThat(receive("other").path("messages")).isEmpty();
            await().until(() -> node.groups.state("other").deadLetters() == 1);
        }
    }

    @Test
    void shouldHideTheContextBesideIncludedColumnsUnlessItIsAskedFor() throws IOException {
        create("partner", ORDERS + ",'transform':{" + INCLUDE + "}");
        create("asking", ORDERS + ",'transform':{" + INCLUDE + ",'context':true}");
        create("narrowed", ORDERS);
        admin(200, "PATCH", "/v1/groups/narrowed", "{'transform':{" + INCLUDE + "}}");

        enter();

        assertThat(receive("partner").toString()).contains("update").doesNotContain("clerk");
        assertThat(receive("narrowed").toString()).contains("update").doesNotContain("clerk");
        assertThat(receive("asking").toString()).contains("clerk");
    }

    @Test
    void shouldKeepTheFormerDefaultsOfAGroupAndPlanNoChangeForEither() throws IOException {
        String members = MINE + ",'transform':{'include':{'public.orders':['id','note']}}";
        byte[] transform = "{\"include\":{\"public.orders\":[\"id\",\"note\"]}}".getBytes(StandardCharsets.UTF_8);
        createFormer("former", "record.status == 'mine'", TaggedFields.NONE.with(GroupConfig.TRANSFORM_TAG, transform));
        create("young", members);

        admin(200, "POST", "/v1/groups", "{'name':'young'," + members + "}");
        admin(200, "POST", "/v1/groups", "{'name':'former','start':'earliest'," + members + "}");
        node.stored.append(new RetentionCommand.SetDefaultDiskShare(0, true)).join();
        String file = "{'resources':{'groups':[{'name':'former'," + members + "},{'name':'young'," + members + "}]}}";
        assertThat(admin(200, "POST", "/v1/resources/plan", file).required("changes"))
                .isEmpty();
        admin(200, "PATCH", "/v1/groups/former", "{'max_deliveries':3}");
        enter();

        assertThat(receive("former").toString()).contains("secret", "clerk");
        assertThat(receive("young").toString()).contains("update").doesNotContain("secret", "clerk");
    }
}
