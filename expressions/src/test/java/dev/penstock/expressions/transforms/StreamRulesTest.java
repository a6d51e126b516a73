package dev.penstock.expressions.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.testkit.Seed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each case begins with the table {@code t(id, name, pw)}. A result lists the columns of a version that are shown, with {@code *}
 * after a masked one, and those that are withheld with an alert after {@code ?}.
 */
@Order(1)
class StreamRulesTest {

    private static final String EXCLUDE = "{'exclude':{'s.t':['pw']}}";
    private static final String INCLUDE = "{'include':{'s.t':['id','name']}}";

    private final Migrations history = new Migrations().run("create t id name pw");
    private final TableVersion first = history.version("t");

    private static String result(StreamRules rules, TableVersion version) {
        return Stream.concat(
                        rules.shown(version).columns().stream()
                                .map(column -> column.name()
                                        + (column.oldRows().value().equals(TableRules.MASK) ? "*" : "")),
                        rules.doubts(version).keySet().stream().map(name -> "?" + name))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rename t pw hash | t | id name | id name
            rename t name login | t | id login | id login
            rename t pw hash; add t age | t | id name age | id name
            drop t pw; add t age | t | id name age | id name
            move t other.u; rename other.u pw hash | other.u | id name | id name
            rename t pw old; add t pw | t | id name | id name
            rename t pw hash; drop t hash; add t hash | t | id name ?hash | id name
            swap t name pw | t | id ?name | id ?pw ?name
            drop t name; rename t pw name | t | id | id ?name
            doubt t pw hash | t | id name ?hash | id name
            doubt t name login | t | id login | id ?login
            add t _pgroll_new_pw | t | id name ?_pgroll_new_pw | id name
            add t pw_v2; add t pw_changed_at | t | id name pw_changed_at ?pw_v2 | id name
            add t pw_new; drop t pw; rename t pw_new pw | t | id name | id name
            create log n row:t all:t[] at:address | log | n at ?row ?all | n at ?row ?all
            move t u; create log n row:u; create outer m entry:log | outer | m ?entry | m ?entry
            child c t id name pw age | c | id name age | id name
            rename t pw hash; child c t id name hash | c | id name | id name
            child c t id name hash | c | id name ?hash | id name
            create shadow id name pw | shadow | id name ?pw | id name ?pw
            create t_new id name hash | t_new | id name ?hash | id name ?hash
            create t_roles id name role | t_roles | id name role | id name role
            create n id name pw; remove t; move n t | t | id name | id name
            create n id name pw age; move t o; move n t | t | id name age | id name
            create n id name pw; move t o; move n t | o | id name | id name
            remove t; create t id name hash | t | id name ?hash | id name
            move t u; rename u pw hash; create n id name hash; remove u; move n u | u | id name | id name
            """)
    void shouldFollowAMigration(String migration, String table, String ofExclude, String ofInclude) {
        history.run(migration);

        assertThat(result(history.rules(EXCLUDE, 1), history.version(table))).isEqualTo(ofExclude);
        assertThat(result(history.rules(INCLUDE, 1), history.version(table))).isEqualTo(ofInclude);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rename t pw hash | {'exclude':{'s.t':['hash']}} | id name
            move t u | {'mask':{'s.u':['pw']}} | id name pw*
            rename t name login | {'include':{'s.t':['login']}} | name
            rename t name login | {'rename':{'s.t':{'login':'user'}}} | id user pw
            swap t name pw | {'include':{'s.t':['pw']}} | name
            doubt t pw hash | {'exclude':{'s.t':['hash']}} | id name ?pw
            remove t; create t id name pw; move t u; rename u pw hash | {'exclude':{'s.u':['hash']}} | id name
            """)
    void shouldCoverTheBacklogWithTodaysNames(String migration, String transform, String expected) {
        StreamRules rules = history.run(migration).rules(transform, history.newest());

        assertThat(result(rules, first)).isEqualTo(expected);
        assertThat(rules.of(EventSubject.table("s", "t", List.of("id")))
                        .orElseThrow()
                        .shown(first))
                .as("an event without a version")
                .isEqualTo(rules.shown(first));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            doubt t pw x | t | {'exclude':{'s.t':['pw','x']}} | id name
            doubt t pw x | t | {'exclude':{'s.t':['pw']},'include':{'s.t':['id','x']}} | id x
            create u id name pw | u | {'mask':{'s.t':['pw']},'exclude':{'s.u':['pw']}} | id name
            create u id name pw | u | {'mask':{'s.t':['pw']},'include':{'s.u':['id','pw']}} | id pw
            add t x; drop t name; rename t x name | t | {'include':{'s.t':['id','name','x']}} | id name
            swap t name pw | t | {'exclude':{'s.t':['pw','name']}} | id
            add t pw2 | t | {'exclude':{'s.t':['pw']},'include':{'s.t':['id','pw2']}} | id pw2
            create log n row:t | log | {'include':{'s.t':['id'],'s.log':['row']}} | row
            create log n row:t | log | {'mask':{'s.t':['pw']},'include':{'s.log':['n','row']}} | n ?row
            move t u | u | {'include':{'s.t':['id'],'s.u':['name']}} | id name
            move t u | u | {'include':{'*.*':[],'s.t':['id']}} | id
            """)
    void shouldEndADoubtWhenARuleDecidesIt(String migration, String table, String transform, String expected) {
        assertThat(result(history.run(migration).rules(transform, 1), history.version(table)))
                .isEqualTo(expected);
    }

    @Test
    void shouldNotLendTheIncludeOfOneTableToAnotherThatTakesItsName() {
        history.run("create u id name pw; move t x; move u t; move x u");

        StreamRules rules = history.rules("{'include':{'s.t':['id'],'s.u':['id','pw']}}", 2);

        assertThat(result(rules, history.version("u"))).isEqualTo("id ?pw");
    }

    @Test
    void shouldLeaveSiblingsAndOlderTablesAlone() {
        history.run("create twin id name pw; child a root id ip; child b root id ip");

        for (int since : List.of(TableVersion.NONE, history.newest())) {
            StreamRules rules = history.rules("{'exclude':{'s.t':['pw'],'s.a':['ip']}}", since);

            assertThat(rules.of(history.version("twin"))).isEmpty();
            assertThat(rules.of(history.version("b"))).isEmpty();
        }
    }

    @Test
    void shouldKeepTablesApartThatWereRebuiltUnderOneName() {
        history.run(
                "create u id total; create tmp id name pw; remove t; move tmp t; create tmp id total; remove u; move tmp u");

        assertThat(result(history.rules(INCLUDE, 2), history.version("u"))).isEqualTo("id total");
        assertThat(result(history.rules("{'include':{'s.u':['id']}}", 2), history.version("t")))
                .isEqualTo("id name pw");
    }

    @Test
    void shouldNeverShowTheSecretWhateverTheMigrations() {
        Seed.forEach(Seed.draw(33), seed -> {
            RandomHistory random = new RandomHistory(seed);
            for (int step = 0; step < 12; step++) {
                random.migrate();
                for (String transform :
                        List.of(EXCLUDE, INCLUDE, "{'include':{'s.t':['id','name','pw']},'mask':{'s.t':['pw']}}")) {
                    StreamRules rules = random.history.rules(transform, 1);
                    random.secrets.forEach((version, secret) -> assertThat(
                                    result(rules, version).split(" ", -1))
                            .as("version %d under %s after %s", version.number(), transform, random.statements)
                            .contains("id")
                            .doesNotContain(secret));
                }
            }
        });
    }

    @Test
    void shouldExportRulesThatShowTheSameWithoutTheHistory() {
        Seed.forEach(Seed.draw(33), seed -> {
            RandomHistory random = new RandomHistory(seed);
            for (int step = 0; step < 12; step++) {
                random.migrate();
            }
            for (String transform : List.of(
                    EXCLUDE,
                    INCLUDE,
                    "{'include':{'s.t':['id','pw'],'*.*':[]},'mask':{'s.t':['pw']}}",
                    "{'include':{'s.t*':['id','name']}}",
                    "{'mask':{'*.*':['pw']},'rename':{'*.*':{'name':'x'}}}",
                    "{'exclude':{'s.t':['pw']},'rename':{'s.t':{'name':'x'}}}")) {
                StreamRules rules = random.history.rules(transform, 1);
                JsonNode exported = TransformJson.write(PresentRules.of(Transforms.of(transform), rules));
                ColumnRules byName = TransformJson.read(exported, "transform").columns();
                for (TableVersion table :
                        StreamNames.of(rules.lineage().stored()).presentTables()) {
                    assertThat(byName.of(table.name())
                                    .map(found -> found.shown(table))
                                    .orElse(table)
                                    .columns())
                            .as("%s of %s after %s", exported, table.name(), random.statements)
                            .isEqualTo(rules.shown(table).columns());
                }
            }
        });
    }

    @Test
    void shouldExportTheRulesOfPartitionsUnderTheirParent() {
        history.run("child p1 whole id pw");
        int since = history.newest();
        history.run("add p1 pw_new; rename p1 pw hash");
        String transform = "{'exclude':{'s.whole':['pw']}}";

        assertThat(PresentRules.of(Transforms.of(transform), history.rules(transform, since)))
                .isEqualTo(Transforms.of("{'exclude':{'s.whole':['hash','pw','pw_new']},'allow_unknown':true}"));
    }

    /** Migrates one table with few names, so that they are often used again, and knows where the secret is in each version. */
    private static final class RandomHistory {
        final Migrations history = new Migrations();
        final List<String> statements = new ArrayList<>();
        final Map<TableVersion, String> secrets = new HashMap<>();
        private final Random random;
        private String table = "t";
        private String secret = "pw";

        RandomHistory(long seed) {
            random = new Random(seed);
            run("create t id name pw", table);
        }

        void migrate() {
            List<String> columns = history.version(table).columns().stream()
                    .map(TableColumn::name)
                    .skip(1)
                    .toList();
            String one = any(columns);
            String fresh = "n" + statements.size();
            String free = any(Stream.of("name", "pw", "a", "b", fresh)
                    .filter(name -> !columns.contains(name))
                    .toList());
            switch (random.nextInt(7)) {
                case 0 -> run("add " + table + " " + free, table);
                case 1 -> run(one.equals(secret) ? "" : "drop " + table + " " + one, table);
                case 2 -> rename("rename", one, free);
                case 3 -> rename("doubt", one, free);
                case 4 -> rename("swap", one, any(columns));
                case 5 -> {
                    run("move " + table + " " + fresh, fresh);
                    table = fresh;
                }
                default -> {
                    run("create " + fresh + " id " + String.join(" ", columns), fresh);
                    run(
                            (random.nextBoolean() ? "remove " + table : "move " + table + " old_" + fresh) + "; move "
                                    + fresh + " " + table,
                            table);
                }
            }
        }

        private void rename(String verb, String from, String to) {
            secret = secret.equals(from) ? to : secret.equals(to) ? from : secret;
            run(String.join(" ", verb, table, from, to), table);
        }

        private void run(String statement, String changed) {
            statements.add(statement);
            secrets.put(history.run(statement).version(changed), secret);
        }

        private String any(List<String> names) {
            return names.get(random.nextInt(names.size()));
        }
    }
}
