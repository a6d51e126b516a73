package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

/** What the nodes have seen of groups and keys, where unknown is not 0. */
class ActivityTest {

    private static ObjectNode json(String text) throws Exception {
        return (ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    @Test
    void shouldReadTheActivityOfAGroup() throws Exception {
        GroupActivity activity = new GroupInfo(json("{'activity':{'since':'2026-11-21T10:00:00Z','delivered':5,"
                        + "'acknowledged':4,'redelivered':3,'dead':2,'acknowledged_per_second':0.5,"
                        + "'last_receive_at':'2026-11-21T10:00:01Z','waiting_receives':1}}"))
                .activity()
                .orElseThrow();

        assertThat(new long[] {activity.delivered(), activity.acknowledged(), activity.redelivered(), activity.dead()})
                .containsExactly(5, 4, 3, 2);
        assertThat(activity.since()).isEqualTo("2026-11-21T10:00:00Z");
        assertThat(activity.acknowledgedPerSecond()).hasValue(0.5);
        assertThat(activity.lastReceiveAt()).isEqualTo("2026-11-21T10:00:01Z");
        assertThat(activity.waitingReceives()).isEqualTo(1);
    }

    @Test
    void shouldLeaveEmptyWhatIsUnknown() throws Exception {
        GroupActivity fresh = new GroupActivity(json("{'acknowledged_per_second':null,'last_receive_at':null}"));

        assertThat(fresh.acknowledgedPerSecond()).isEmpty();
        assertThat(fresh.lastReceiveAt()).isEmpty();
        assertThat(new GroupInfo(json("{}")).activity()).isEmpty();
    }

    @Test
    void shouldReadTheLastUseOfAKey() throws Exception {
        assertThat(new KeyInfo(json("{'last_used_at':'2026-11-21T10:00:00Z'}")).lastUsedAt())
                .isEqualTo("2026-11-21T10:00:00Z");
        assertThat(new KeyInfo(json("{'last_used_at':null}")).lastUsedAt()).isEmpty();
    }
}
