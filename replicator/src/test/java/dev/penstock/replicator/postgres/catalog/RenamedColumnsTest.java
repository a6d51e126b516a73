package dev.penstock.replicator.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.pgoutput.Relation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RenamedColumnsTest {
    private static final int INT = 23;
    private static final int TEXT = 25;

    private final Relation relation = new Relation(
            1,
            "public",
            "t",
            Relation.Identity.FULL,
            List.of(column("id", INT), column("a", TEXT), column("b", INT), column("c", INT)));

    private final Map<String, Integer> current = new LinkedHashMap<>();

    private static Relation.Column column(String name, int type) {
        return new Relation.Column(name, true, type);
    }

    private List<String> before(String... names) {
        return new RenamedColumns(relation, current).before(List.of(names));
    }

    @Test
    void shouldFindColumnsByPlace() {
        current.put("key", INT);
        current.put("text", TEXT);
        current.put("b", INT);
        current.put("last", INT);
        current.put("added", INT);

        assertThat(before("last", "key", "text", "b")).containsExactly("c", "id", "a", "b");
        assertThat(before("added")).containsExactly("added");
    }

    @Test
    void shouldNotGuessAfterAColumnWasDropped() {
        current.put("a", TEXT);
        current.put("b", INT);
        current.put("key", INT);
        assertThat(before("key")).containsExactly("key");

        current.put("added", INT);
        assertThat(before("key")).containsExactly("key");
    }

    @Test
    void shouldNotGuessWhereNamesHaveChangedPlaces() {
        current.put("old", INT);
        current.put("a", TEXT);
        current.put("id", INT);
        current.put("c", INT);

        assertThat(before("old")).containsExactly("old");
    }
}
