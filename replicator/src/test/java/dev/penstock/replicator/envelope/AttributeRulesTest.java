package dev.penstock.replicator.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AttributeRulesTest {

    private static final List<Integer> EDGES =
            List.of(0, 9, 0x1f, 0x20, 0xd7ff, 0xd800, 0xdbff, 0xdc00, 0xdfff, 0xe000, 0xfffd, 0xfffe, 0xffff);

    @Test
    void shouldJudgeTextByItsCodePoints() {
        for (int first : EDGES) {
            for (int second : EDGES) {
                for (int third : EDGES) {
                    String text = new String(new char[] {(char) first, (char) second, (char) third});

                    assertThat(AttributeRules.areValidCharacters(text))
                            .as("%x %x %x", first, second, third)
                            .isEqualTo(text.codePoints().allMatch(AttributeRules::isValidCharacter));
                }
            }
        }
    }
}
