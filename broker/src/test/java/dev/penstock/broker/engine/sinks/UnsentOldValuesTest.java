package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion.ReplicaIdentity;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each kind of reader gets of an event that lacks an old value which its filter needs. */
class UnsentOldValuesTest {

    private static final String COMMAND = "`penstock sources replica-identity --table public.notes main`";
    private static final GroupConfig OF_TENANT =
            new GroupConfig.Builder().where("record.tenant == 7").build();
    private static final TaggedFields ACCEPTS = Notes.setting(AcceptedRisks.SETTING, "['missing_old_values']");
    private static final TaggedFields REMOVES = Notes.setting(GroupSettings.REMOVE_UNMATCHED, "true");

    private final Notes notes = new Notes(ReplicaIdentity.DEFAULT);

    private void insertDeleteInsert() {
        notes.add(Action.INSERT, 1, "{'id':1,'tenant':7}").commit();
        notes.add(Action.DELETE, 1, "{'id':1}").commit();
        notes.add(Action.INSERT, 2, "{'id':2,'tenant':7}").commit();
    }

    private static LogBatch batch(Notes of, long offset) {
        try (MachineView view = of.stepped.log.openView()) {
            return LogBatch.read(view, 1, offset).orElseThrow();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DEFAULT | DELETE   | {'id':1}                   | ""   | record.tenant == 7                           | FAILED         | DOES_NOT_MATCH
            DEFAULT | DELETE   | {'id':1}                   | ""   | record.tenant == null                        | FAILED         | MATCHES
            DEFAULT | DELETE   | {'id':1}                   | ""   | coalesce(record.tenant, 7) == 7              | FAILED         | MATCHES
            DEFAULT | DELETE   | {'id':1}                   | ""   | has(record.body.a)                           | FAILED         | DOES_NOT_MATCH
            DEFAULT | DELETE   | {'id':1}                   | ""   | not has(record.tenant)                       | MATCHES        | MATCHES
            DEFAULT | DELETE   | {'id':1}                   | ""   | record.tenant == 7 and record.id == 2        | DOES_NOT_MATCH | DOES_NOT_MATCH
            DEFAULT | DELETE   | {'id':1}                   | ""   | record.tenant == 7 or action == 'delete'     | MATCHES        | MATCHES
            DEFAULT | DELETE   | {'id':1}                   | ""   | record.tenant == 7 and changes.tenant == 8   | DOES_NOT_MATCH | DOES_NOT_MATCH
            DEFAULT | DELETE   | {'id':1}                   | ""   | metadata.key.id == 1 and record.other == null | MATCHES       | MATCHES
            INDEX   | DELETE   | {'tenant':7}               | ""   | metadata.key.id == 1                         | FAILED         | DOES_NOT_MATCH
            FULL    | DELETE   | {'id':1,'body':{}}         | ""   | record.body.a == null                        | MATCHES        | MATCHES
            FULL    | DELETE   | {'id':1}                   | ""   | record.tenant == 7                           | FAILED         | DOES_NOT_MATCH
            DEFAULT | TRUNCATE | ""                         | ""   | record.tenant == 7                           | DOES_NOT_MATCH | DOES_NOT_MATCH
            DEFAULT | INSERT   | {'id':1,'tenant':7}        | ""   | has(changes.tenant)                          | DOES_NOT_MATCH | DOES_NOT_MATCH
            DEFAULT | UPDATE   | {'id':1,'tenant':7}        | ""   | has(changes.tenant)                          | FAILED         | DOES_NOT_MATCH
            DEFAULT | UPDATE   | {'id':1,'tenant':7}        | ""   | changes.tenant == null                       | FAILED         | MATCHES
            DEFAULT | UPDATE   | {'id':1,'tenant':7}        | ""   | has(changes.id)                              | DOES_NOT_MATCH | DOES_NOT_MATCH
            DEFAULT | UPDATE   | {'id':1,'tenant':7}        | full | has(changes.tenant)                          | DOES_NOT_MATCH | DOES_NOT_MATCH
            INDEX   | UPDATE   | {'id':1,'tenant':7}        | ""   | has(changes.tenant)                          | DOES_NOT_MATCH | DOES_NOT_MATCH
            FULL    | UPDATE   | {'id':1,'tenant':7}        | ""   | has(changes.tenant)                          | DOES_NOT_MATCH | DOES_NOT_MATCH
            FULL    | UPDATE   | {'id':1,'tenant':7}        | key  | has(changes.tenant)                          | FAILED         | DOES_NOT_MATCH
            FULL    | UPDATE   | {'id':1,'tenant':7}        | key  | has(changes.id)                              | DOES_NOT_MATCH | DOES_NOT_MATCH
            """)
    void shouldDecideOnlyOnWhatPostgresHasSent(
            ReplicaIdentity identity,
            Action action,
            String record,
            String oldRow,
            String where,
            Verdict verdict,
            Verdict ifAccepted) {
        Notes table = new Notes(identity);
        table.add(
                        action,
                        1,
                        record,
                        event -> event.key(Notes.json(record.contains("id") ? "{'id':1}" : record))
                                .unparsed(Notes.json(oldRow.isEmpty() ? "" : "[],'old_row':'" + oldRow + "'")))
                .commit();
        EventAt event = batch(table, 0).valuesAt(0);

        assertThat(Where.compile(where).evaluate(event).verdict()).isEqualTo(verdict);
        assertThat(Where.compile(where, true).evaluate(event).verdict()).isEqualTo(ifAccepted);
    }

    @Test
    void shouldMakeADeadLetterUnlessTheGroupAcceptsTheRisk() {
        insertDeleteInsert();
        notes.create("accepts", OF_TENANT.withSettings(ACCEPTS));
        GroupState strict = notes.create("strict", OF_TENANT);

        assertThat(notes.offsets("accepts")).containsExactly(0L, 2L);
        assertThat(notes.offsets("strict")).containsExactly(0L, 2L);

        assertThat(notes.deadLetters("accepts")).isEmpty();
        assertThat(notes.deadLetters("strict"))
                .singleElement()
                .asString()
                .startsWith("1 filter_failed")
                .contains("old value of tenant", COMMAND);
        assertThat(notes.groups.filterFailures().lastUnsent(strict))
                .hasValue(new UnsentValue("public.notes", "tenant", true));

        notes.change("strict", ACCEPTS);
        notes.redrive("strict");

        assertThat(notes.offsets("strict")).isEmpty();
        assertThat(notes.deadLetters("strict")).isEmpty();
    }

    @Test
    void shouldMakeADeadLetterOfASink() {
        insertDeleteInsert();

        assertThat(notes.sink(OF_TENANT)).containsExactly(0L, 2L);
        assertThat(notes.deadLetters("sink")).singleElement().asString().startsWith("1 filter_failed");
    }

    @Test
    void shouldSendARemovalWithOnlyTheKeyAlsoAfterARedrive() {
        Notes table = new Notes(ReplicaIdentity.FULL);
        table.add(Action.DELETE, 1, "{'id':1,'body':'secret'}").commit();
        table.create("removes", OF_TENANT.withSettings(REMOVES));
        table.create("later", OF_TENANT);
        assertThat(table.take("later")).isEmpty();
        assertThat(table.deadLetters("later")).hasSize(1);

        table.change("later", REMOVES);
        table.redrive("later");

        for (String group : List.of("removes", "later")) {
            assertThat(table.take(group))
                    .singleElement()
                    .extracting(event -> new String(event.json(), StandardCharsets.UTF_8))
                    .asString()
                    .contains("\"action\":\"delete\",\"record\":{\"id\":1}");
            assertThat(table.deadLetters(group)).isEmpty();
        }
    }

    @Test
    void shouldRemoveARowOfAPartitionThatHasNotSentItsOldRow() {
        Notes table = new Notes(ReplicaIdentity.FULL);
        table.add(Action.UPDATE, 1, "{'id':1,'tenant':8}").commit();
        table.add(Action.UPDATE, 2, "{'id':2,'tenant':8}", event -> event.unparsed(Notes.json("[],'old_row':'key'")))
                .commit();
        table.create("removes", OF_TENANT.withSettings(REMOVES));

        assertThat(table.offsets("removes")).containsExactly(1L);
    }

    @Test
    void shouldRemoveARowOfARootWhoseUpdateDoesNotSayThatItsOldRowIsWhole() {
        TableOrigin.Partitions partitions = new TableOrigin.Partitions(List.of(5), 0, 0);
        Notes root = new Notes(
                ReplicaIdentity.FULL,
                new TableOrigin(
                        Lsn.ZERO, 0, 0, 0, 0, List.of(), 0, false, 0, 0, 0, partitions, TableOrigin.Terms.UNKNOWN));
        root.add(Action.UPDATE, 1, "{'id':1,'tenant':8}").commit();
        root.add(Action.UPDATE, 2, "{'id':2,'tenant':8}", event -> event.unparsed(Notes.json("[],'old_row':'full'")))
                .commit();
        root.create("removes", OF_TENANT.withSettings(REMOVES));

        assertThat(root.offsets("removes")).containsExactly(0L);
    }
}
