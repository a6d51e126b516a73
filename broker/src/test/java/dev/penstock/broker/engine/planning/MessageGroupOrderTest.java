package dev.penstock.broker.engine.planning;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.KeyOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageGroupOrderTest {

    /** @param groups of the messages, a letter each; capitals are blocked */
    @ParameterizedTest
    @CsvSource({
        "abcdefgh, 2, '', ab",
        "aBcdefgh, 2, '', aBc",
        "abacbdef, 2, 1 3 4, abc",
        "aBacBdef, 2, '', aB",
        "abaacdef, 2, 1 3, ab",
        "abcbadcxy, 2, 1 2 3 5 6, abcd",
        "abab, 10, '', ab",
        "ABAB, 10, '', AB",
    })
    void shouldLeaveWhatItSkipsAndAskAboutNoLaterGroup(String groups, int wanted, String left, String asked) {
        MessageGroupOrder order = new MessageGroupOrder();
        for (int offset = 0; offset < groups.length(); offset++) {
            order.add(new KeyOrder(groups.charAt(offset), 0, 1), offset);
        }
        StringBuilder questions = new StringBuilder();

        var offsets = order.leftBy(wanted, (of, offset) -> {
            questions.append(groups.charAt(offset.intValue()));
            return Character.isUpperCase((char) of.key());
        });

        assertThat(offsets.stream().map(String::valueOf).collect(joining(" "))).isEqualTo(left);
        assertThat(questions.toString()).isEqualTo(asked);
    }
}
