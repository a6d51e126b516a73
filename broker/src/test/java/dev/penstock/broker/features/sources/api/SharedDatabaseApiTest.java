package dev.penstock.broker.features.sources.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SourceSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sources whose URLs differ, and that may yet share a slot or a publication. */
class SharedDatabaseApiTest extends OnTestNode {

    private static final ServerIdentity PRIMARY = new ServerIdentity("7", "monday");
    private static final ServerIdentity STANDBY = new ServerIdentity("7", "tuesday");
    private static final ServerIdentity ELSEWHERE = new ServerIdentity("8", "monday");

    @BeforeEach
    void haveAFirstSource() throws IOException {
        assertThat(add("first", PRIMARY, "one").status()).isEqualTo(201);
        reach("first", "one");
    }

    private RawClient.RawResponse add(String name, ServerIdentity server, String slot) throws IOException {
        node.databases.servers.put(name, server);
        String named = slot.isEmpty() ? "" : ",\"slot\":\"" + slot + "\"";
        String body =
                "{\"name\":\"%s\",\"url\":\"postgresql://%s@%s.example/crm\"%s}".formatted(name, name, name, named);
        return client.call("POST", "/v1/sources", TestNode.ADMIN, body);
    }

    private void reach(String name, String slot) {
        node.stored
                .append(new Command.SourceIntent(name, "crm", slot, "penstock"))
                .join();
    }

    private JsonNode remove(String name, boolean drop) throws IOException {
        String text = client.call("DELETE", "/v1/sources/" + name + "?drop=" + drop, TestNode.ADMIN, "")
                .text();
        return Json.object(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldKeepAPublicationUntilItsLastSourceIsDropped() throws IOException {
        // given
        add("second", STANDBY, "two");
        reach("second", "two");
        client.call("POST", "/v1/sources/second/pause", TestNode.ADMIN, "");

        // when
        JsonNode first = remove("first", true);
        JsonNode second = remove("second", true);

        // then
        assertThat(first.toString())
                .isEqualTo("{\"stream\":\"first\",\"slot\":\"one\",\"slot_dropped\":true,\"publication\":\"penstock\","
                        + "\"publication_dropped\":false,"
                        + "\"detail\":\"publication 'penstock' stays, because source 'second' uses it\"}");
        assertThat(second.path("publication_dropped").asBoolean()).isTrue();
        assertThat(second.path("detail").isNull()).isTrue();
    }

    @Test
    void shouldDropWhatOnlyHasTheSameNamesOnAnotherServer() throws IOException {
        assertThat(add("second", ELSEWHERE, "one").status()).isEqualTo(201);

        assertThat(remove("first", true).path("publication_dropped").asBoolean())
                .isTrue();
        assertThat(node.databases.dropped).containsExactly("one");
    }

    @Test
    void shouldKeepAPublicationIfTheOtherServerDoesNotRespond() throws IOException {
        add("second", ELSEWHERE, "two");
        node.databases.servers.remove("second");

        assertThat(remove("first", true).path("detail").asText()).contains("source 'second' names it too");
    }

    @Test
    void shouldRefuseTheSlotOfAnotherSource() throws IOException {
        RawClient.RawResponse refused = add("second", PRIMARY, "one");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("slot 'one' is not free, because source 'first' uses it");
    }

    @Test
    void shouldKeepASlotThatIsNotTheSourcesOwn() throws IOException {
        // given sources that an earlier version accepted, and that wait with slot_exists
        for (String slot : List.of("one", "of_a_stranger")) {
            SourceSetup setup = new SourceSetup(
                    "postgresql://u@db/crm", "crm", slot, "penstock", List.of(), "string", "", new byte[0]);
            node.stored.append(new Command.PutSource(slot, setup)).join();
            node.databases.servers.put(slot, PRIMARY);
        }

        // then
        assertThat(remove("one", true).path("detail").asText()).contains("slot 'one' stays, because source 'first'");
        assertThat(remove("of_a_stranger", true).path("slot_dropped").asBoolean())
                .isFalse();
        assertThat(node.databases.dropped).isEmpty();
    }

    @Test
    void shouldAdoptASlotOnlyIfItIsNamed() throws IOException {
        // given
        node.databases.slots.add("penstock_second");

        // when
        RawClient.RawResponse unnamed = add("second", PRIMARY, "");
        RawClient.RawResponse named = add("second", PRIMARY, "penstock_second");

        // then
        assertThat(unnamed.status()).isEqualTo(409);
        assertThat(unnamed.text()).contains("to adopt it, name it");
        assertThat(named.status()).isEqualTo(201);
        assertThat(named.text()).contains("\"warnings\":[\"slot 'penstock_second' exists and is adopted");
        try (MachineView view = node.stored.openView()) {
            assertThat(view.source("second").orElseThrow().slot()).isEqualTo("penstock_second");
        }
    }

    @Test
    void shouldNotGiveBackASlotThatAnotherSourceHasAdoptedMeanwhile() throws IOException {
        node.databases.slots.add("one");
        remove("first", false);

        assertThat(add("second", PRIMARY, "one").status()).isEqualTo(201);
        assertThat(add("first", PRIMARY, "one").text()).contains("source 'second' uses it");
    }
}
