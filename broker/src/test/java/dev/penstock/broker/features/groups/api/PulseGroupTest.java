package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient.RawResponse;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PulseGroupTest extends OnTestNode {

    private static final String ORDERS = "'filter':{'tables':['public.orders'],'where':'record.id > 1'}";
    private static final String PULSE = "'delivery':'pulse',";

    @Test
    void shouldCreateTheGroupOfANamedStreamWithItsFilter() throws IOException {
        assertThat(create(PULSE + ORDERS).text())
                .contains(
                        "\"delivery\":\"pulse\"",
                        "\"retention\":\"hold\"",
                        "[\"insert\",\"update\",\"delete\"]",
                        "record.id > 1");
        assertThat(create(PULSE + ORDERS).status()).isEqualTo(200);
    }

    @Test
    void shouldRefuseWhatTheClientCannotUse() throws IOException {
        assertThat(create(PULSE + "'filter':{}").text()).contains("exactly one table");
        assertThat(create(PULSE + "'filter':{'tables':['public.*']}").text()).contains("exactly one table");
        assertThat(create(PULSE + "'filter':{'actions':['read']}").text()).contains("only insert, update and delete");
        assertThat(create(PULSE + ORDERS + ",'transform':{'format':'row'}").text())
                .contains("is a stream of Prisma Pulse, which cannot have a transform");
    }

    @Test
    void shouldNotTakeOverAnotherGroup() throws IOException {
        create(ORDERS);

        assertThat(create(PULSE + ORDERS).text()).contains("GROUP_EXISTS", "another delivery: pull");
    }

    private RawResponse create(String members) throws IOException {
        return client.call(
                "POST", "/v1/groups", TestNode.ADMIN, ("{'name':'mail'," + members + "}").replace('\'', '"'));
    }
}
