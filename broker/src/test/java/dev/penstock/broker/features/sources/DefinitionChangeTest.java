package dev.penstock.broker.features.sources;

import static dev.penstock.storage.model.SourceDefinition.OF_OLD_SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.SourceDefinition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefinitionChangeTest {

    private static final List<String> A = List.of("public.a");
    private static final List<String> A_AND_B = List.of("public.a", "public.b");

    private static SourceDefinition changed(
            SourceDefinition stored, Optional<List<String>> before, List<String> after, String... known) {
        return DefinitionChange.ofTables(stored, before, after, List.of(known)).applyTo(stored);
    }

    @Test
    void shouldKeepTheDefinitionOfASourceThatIsAddedAgain() {
        SourceDefinition stored = OF_OLD_SOURCE.plus(SourceDefinition.ofTables(List.of("public.b")));

        assertThat(changed(stored, Optional.empty(), A, "public.a", "public.b")).isEqualTo(stored);
    }

    @Test
    void shouldChangeNothingIfAnOldSourceLosesATableThatIsGone() {
        assertThat(changed(OF_OLD_SOURCE, Optional.of(A_AND_B), A, "public.a", "public.c"))
                .isEqualTo(OF_OLD_SOURCE);
    }

    @Test
    void shouldKeepTheOtherTablesOfAnOldSourceThatLosesOne() {
        assertThat(changed(OF_OLD_SOURCE, Optional.of(A_AND_B), A, "public.a", "public.b", "public.c"))
                .isEqualTo(SourceDefinition.ofTables(List.of("public.c")));
    }

    @Test
    void shouldTakeOutATableThatWasAlsoAdded() {
        assertThat(changed(SourceDefinition.ofTables(List.of("public.b")), Optional.of(A_AND_B), A))
                .isEqualTo(SourceDefinition.EMPTY);
    }
}
