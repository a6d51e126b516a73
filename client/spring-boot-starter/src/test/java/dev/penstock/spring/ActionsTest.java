package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.Event;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.SampleMessage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionsTest {

    private static final Actions OF_ROW = Actions.of(List.of(), true, false);
    private static final Actions OF_EVENT = Actions.of(List.of(), false, true);

    private static ObjectNode json(String text) throws IOException {
        return (ObjectNode) new ObjectMapper().readTree(text.replace('`', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                     | [delete, truncate, message]
            {`filter`: {`tables`: [`public.a`]}}                   | [delete, truncate]
            {`filter`: {`tables`: [`public.a`, `timers.due`]}}     | [delete, truncate]
            {`filter`: {`actions`: [`insert`, `delete`]}}          | [delete]
            {`kind`: `queue`}                                      | [message]
            {`transform`: {`format`: `row`}}                       | a format or a body
            """)
    void shouldRefuseAGroupThatDeliversMoreThanRows(String group, String reason) throws IOException {
        assertThat(OF_ROW.mismatch(new GroupInfo(json(group)))).get().asString().contains(reason);
        assertThat(OF_EVENT.mismatch(new GroupInfo(json(group)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {`filter`: {`actions`: [`insert`, `gap`]}}
            {`filter`: {`tables`: [`timers.due`]}}
            {`filter`: {`tables`: [`public.a`]}, `mode`: `rows`}
            """)
    void shouldAcceptAGroupThatDeliversOnlyRows(String group) throws IOException {
        assertThat(OF_ROW.mismatch(new GroupInfo(json(group)))).isEmpty();
    }

    @Test
    void shouldAcceptButTellThatTheGroupLacksANamedAction() throws IOException {
        GroupInfo inserts = new GroupInfo(json("{`filter`: {`actions`: [`insert`]}}"));
        Actions named = Actions.of(List.of("insert", "delete", "gap"), false, true);

        assertThat(named.mismatch(inserts)).isEmpty();
        assertThat(named.missingIn(inserts)).containsExactly("delete");
        assertThat(OF_ROW.missingIn(inserts)).isEmpty();
    }

    record Order(long id, String status) {}

    @ParameterizedTest
    @CsvSource({"update, Reject", "delete, Reject", "insert, RowMappingException"})
    void shouldRejectAnotherActionAndADeleteThatDoesNotFit(String action, String thrown) {
        MessageHandler handler = Actions.of(List.of("insert", "delete"), true, true)
                .guarding(
                        "listener",
                        message -> assertThat(message.event().row(Order.class)).isNull());
        Message onlyKey = SampleMessage.of("public.orders", Map.of("id", 7))
                .action(action)
                .build();

        assertThat(catchThrowable(() -> handler.handle(onlyKey)).getClass().getSimpleName())
                .isEqualTo(thrown);
    }

    @Test
    void shouldPassAGapOnlyToAListenerThatTakesIt() throws IOException {
        Event gap = new Event(json("{`action`: `gap`}"));

        assertThat(OF_ROW.refusal(gap)).get().asString().contains("has missed changes");
        assertThat(Actions.of(List.of("insert"), false, true).refusal(gap)).isPresent();
        assertThat(Actions.of(List.of("insert", "gap"), false, true).refusal(gap))
                .isEmpty();
        assertThat(OF_EVENT.refusal(gap)).isEmpty();
    }
}
