package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the messages that a group has got under a former filter. */
class ChangedFilterApiTest extends OnTestNode {

    private JsonNode call(String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(
                method, path, TestNode.ADMIN, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private void create(String where, String more) throws IOException {
        call("POST", "/v1/groups", "{'name':'g','ordering':'none','filter':{'where':'" + where + "'}" + more + "}");
    }

    private void change(String members) throws IOException {
        call("PATCH", "/v1/groups/g", members);
    }

    private String received() throws IOException {
        return call("POST", "/v1/groups/g/receive", "{'max':100}").findValues("event").stream()
                .map(event ->
                        event.get("action").asText() + event.at("/record/id").asText())
                .collect(Collectors.joining(" "));
    }

    private void failAll(int count, boolean asDeadLetters) throws IOException {
        node.groups.fail("g", count);
        if (asDeadLetters) {
            LeaderSteps.makeDeadLetters(node.stored);
            assertThat(call("GET", "/v1/groups/g", "").get("dead_letters").asInt())
                    .isEqualTo(count);
        }
    }

    private static String retries(boolean asDeadLetters) {
        return asDeadLetters ? ",'max_deliveries':1" : ",'backoff':'0s'";
    }

    private void redrive() throws IOException {
        call("POST", "/v1/groups/g/redrive", "{}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            false | 'where':'record.id == 42'    | insert42 delete42
            true  | 'where':'record.id == 42'    | insert42 delete42
            false | 'tables':['public.invoices'] | insert43
            true  | 'tables':['public.invoices'] | insert43
            false | 'actions':['delete']         | delete42
            true  | 'actions':['delete']         | delete42
            false | 'where':'record.id > 1'      | insert41 insert42 insert43 delete42
            true  | 'where':'record.id > 1'      | insert41 insert42 insert43 delete42
            """)
    void shouldDeliverOnlyWhatThePresentFilterSelects(boolean asDeadLetters, String filter, String expected)
            throws IOException {
        create("record.id > 0", retries(asDeadLetters));
        RowChanges changes = new RowChanges(node.stored);
        RowChanges.Table orders = changes.table("orders", Relation.Identity.DEFAULT);
        orders.insert(41, "new", "").insert(42, "new", "");
        changes.table("invoices", Relation.Identity.DEFAULT).insert(43, "new", "");
        orders.delete(row(42, null, null));
        changes.commit();
        failAll(4, asDeadLetters);

        change("{'filter':{" + filter + "}}");
        redrive();

        assertThat(received()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheRemovalOfARowThatTheReaderMayHold(boolean asDeadLetters) throws IOException {
        create("record.status == `paid`", ",'remove_unmatched':true" + retries(asDeadLetters));
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.FULL).update(row(1, "paid", ""), row(1, "void", ""));
        changes.commit();
        failAll(1, asDeadLetters);

        change("{'filter':{'where':'record.status == `new`'}}");
        redrive();

        assertThat(received()).isEqualTo("delete1");
    }

    @Test
    void shouldKeepADeadLetterThatIsStoredWithoutTheOldValueThatSelectedIt() throws IOException {
        create("record.status == `paid` and has(changes.status)", ",'hide_unmatched':true" + retries(true));
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.FULL).update(row(1, "new", ""), row(1, "paid", ""));
        changes.commit();
        failAll(1, true);

        change("{'filter':{'tables':['public.orders']}}");
        redrive();

        assertThat(received()).isEqualTo("update1");
    }
}
