package dev.penstock.broker.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.Transform;
import dev.penstock.testkit.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {

    private static final List<String> PATTERNS = List.of("a.t", "a.u", "ab.t", "a.*", "*.t", "a*.t", "*.*");
    private static final Transform NONE = Transform.none();

    @Test
    void shouldSaySoWheneverAColumnBecomesVisible() {
        Random random = new Random(Seed.VALUE);
        for (int i = 0; i < 5_000; i++) {
            Selection before = any(random);
            Selection after = any(random);

            assertThat(before.beyond(before)).as("%s", before).isEmpty();
            if (after.beyond(before).isEmpty()) {
                assertThat(visible(after)).as("%s to %s", before, after).isSubsetOf(visible(before));
            }
        }
    }

    @Test
    void shouldSayNothingIfLessIsShown() {
        assertThat(of(NONE, "a.t").beyond(of(NONE, "a.*"))).isEmpty();
        assertThat(of(NONE.exclude("*.*", "x")).beyond(of(NONE.mask("a.t", "x"))))
                .isEmpty();
        assertThat(of(NONE.include("a.t", "y")).beyond(of(NONE.mask("a.t", "x"))))
                .isEmpty();
        assertThat(of(NONE.context(false)).beyond(of(NONE.contextMembers("user"))))
                .isEmpty();
    }

    @Test
    void shouldNameARemovedBodyAndTheContext() {
        assertThat(of(NONE).beyond(of(NONE.body("record.id").context(false))))
                .containsExactly("columns that the body left out", "more of the context of transactions");
    }

    private static Selection of(Transform transform, String... tables) {
        return new Selection(List.of(tables), List.of(), "", transform.json());
    }

    private static Selection any(Random random) {
        Transform transform = NONE;
        for (int rules = random.nextInt(4); rules > 0; rules--) {
            String table = PATTERNS.get(random.nextInt(PATTERNS.size()));
            String column = random.nextBoolean() ? "x" : "y";
            transform = random.nextBoolean() ? transform.include(table, column) : transform.exclude(table, column);
        }
        return of(
                transform,
                random.ints(random.nextInt(3), 0, PATTERNS.size())
                        .mapToObj(PATTERNS::get)
                        .toArray(String[]::new));
    }

    /** Applies the rules as the manual states them. */
    private static List<String> visible(Selection selection) {
        List<String> visible = new ArrayList<>();
        for (String table : List.of("a.t", "a.u", "a.v", "ab.t", "ac.t", "b.t", "b.u")) {
            if (selection.tables().isEmpty() || selection.tables().stream().anyMatch(one -> matches(one, table))) {
                List<String> included = named(selection, "include", table);
                (included.isEmpty() ? Stream.of("x", "y", "z") : included.stream())
                        .filter(column -> !named(selection, "exclude", table).contains(column))
                        .forEach(column -> visible.add(table + "." + column));
            }
        }
        return visible;
    }

    private static List<String> named(Selection selection, String rule, String table) {
        return selection
                .transform()
                .path(rule)
                .propertyStream()
                .filter(one -> matches(one.getKey(), table))
                .flatMap(one -> one.getValue().valueStream())
                .map(name -> name.asText())
                .toList();
    }

    private static boolean matches(String pattern, String table) {
        return table.matches(pattern.replace(".", "\\.").replace("*", "\\w*"));
    }
}
