package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reader of bare rows does with an update that lacks a large value because of a later change. */
class SupersededUpdatesTest {

    private static final String OF_TENANT = "action != 'update' or record.tenant == 7";
    private static final String WHOLE = "{'id':1,'tenant':7,'body':'new'}";

    private final Notes notes = new Notes(TableVersion.ReplicaIdentity.DEFAULT);

    private static GroupConfig rows(GroupConfig.Builder config) {
        return Transforms.in(config.build(), "{'format':'row'}");
    }

    private static GroupConfig rows(String where) {
        return rows(new GroupConfig.Builder().where(where).ordering(GroupConfig.Ordering.KEY));
    }

    private void assertDead(String group, long... offsets) {
        assertThat(notes.deadLetters(group))
                .map(text -> Long.valueOf(text.substring(0, text.indexOf(" transform_failed"))))
                .containsExactlyElementsOf(Arrays.stream(offsets).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UPDATE   | 7 | update          | false | true
            UPDATE   | 8 | update          | false | true
            UPDATE   | 7 | update          | true  | true
            UPDATE   | 8 | update          | true  | false
            DELETE   | 7 | update          | false | false
            DELETE   | 7 | update delete   | false | true
            DELETE   | 7 | update delete   | true  | true
            TRUNCATE | 7 | update delete   | true  | false
            TRUNCATE | 7 | update truncate | true  | true
            """)
    void shouldPassOverAnUpdateOnlyIfTheReaderGetsTheLaterChange(
            Action later, int tenant, String actions, boolean hasCondition, boolean passes) {
        notes.superseded(1, later, 2).commit();
        notes.add(Action.INSERT, 2, "{'id':2}").commit();
        notes.add(Action.INSERT, 3, "{'id':3}").store();
        notes.add(later, later == Action.TRUNCATE ? 0 : 1, "{'id':1,'tenant':" + tenant + ",'body':'new'}")
                .commit();
        GroupConfig config = rows(
                new GroupConfig.Builder().actions(List.of(actions.split(" "))).where(hasCondition ? OF_TENANT : ""));
        notes.create("group", config);

        List<Long> expected = passes ? List.of(3L) : List.of();
        assertThat(notes.offsets("group")).isEqualTo(expected);
        assertThat(notes.sink(config)).isEqualTo(expected);

        for (String reader : List.of("group", "sink")) {
            assertDead(reader, passes ? new long[0] : new long[] {0});
            assertThat(notes.stepped.group(reader).unsettledRows()).isZero();
        }
    }

    @Test
    void shouldFindAChangeOfTheKeyAndLookPastOtherUpdatesOfTheSameTransaction() {
        notes.superseded(1, Action.UPDATE, 0).superseded(2, Action.UPDATE, 0).superseded(2, Action.UPDATE, 0);
        notes.add(Action.UPDATE, 9, "{'id':9,'tenant':7,'body':'new'}", event -> event.oldKeyHash(1));
        notes.add(Action.UPDATE, 2, "{'id':2,'tenant':8,'body':'new'}").commit();
        notes.create("group", rows(new GroupConfig.Builder().where(OF_TENANT)));

        assertThat(notes.offsets("group")).containsExactly(3L);
        assertDead("group", 1, 2);
    }

    @Test
    void shouldGoOnSearchingALargeTransactionWhereTheLastReceiveHasSucceeded() {
        notes.superseded(1, Action.UPDATE, 1).superseded(2, Action.UPDATE, 1).commit();
        String filler = "{'id':9,'body':'" + "x".repeat(1 << 20) + "'}";
        for (int id = 1; id <= 2; id++) {
            for (int i = 0; i < 20; i++) {
                notes.add(Action.INSERT, 9, filler).store();
            }
            notes.add(Action.UPDATE, id, WHOLE).store();
        }
        notes.commit();
        notes.create(
                "group",
                rows(new GroupConfig.Builder().actions(List.of("update")).where(OF_TENANT)));

        notes.take("group", 1);
        notes.take("group", 1);

        assertDead("group");
        assertThat(notes.stepped.group("group").readPosition()).isGreaterThan(1);
    }

    @Test
    void shouldWaitUncountedUntilTheLaterChangeIsStored() {
        notes.addSource();
        notes.superseded(1, Action.UPDATE, 1)
                .add(Action.INSERT, 2, "{'id':2}")
                .add(Action.UPDATE, 1, WHOLE)
                .commit();
        GroupConfig config = rows(new GroupConfig.Builder()
                .where(OF_TENANT)
                .ordering(GroupConfig.Ordering.KEY)
                .maxDeliveries(1));
        notes.create("group", config);
        List<Long> sent = notes.sink(config);
        List<Long> received = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            received.addAll(notes.offsets("group"));
        }
        assertThat(received).containsExactly(1L);
        assertThat(sent).isEmpty();

        notes.add(Action.UPDATE, 1, WHOLE).commit();
        received.addAll(notes.offsets("group"));
        received.addAll(notes.offsets("group"));

        assertThat(received).containsExactly(1L, 2L, 3L);
        assertThat(sent).containsExactly(1L, 2L, 3L);
        assertDead("group");
        assertDead("sink");
        try (MachineView view = notes.stepped.log.openView()) {
            assertThat(view.past(notes.stepped.group("group")).failedEnd()).isZero();
        }
    }

    @Test
    void shouldNameTheBudgetAmongTheCausesOfADeadLetter() {
        notes.unread(1, 0).commit();
        notes.create("group", rows(""));

        assertThat(notes.offsets("group")).isEmpty();
        assertThat(notes.deadLetters("group"))
                .singleElement()
                .asString()
                .contains("over its budget", "without the value");
    }

    @Test
    void shouldNotWaitForAChangeThatTheSourceHasPassed() {
        notes.addSource();
        notes.superseded(1, Action.UPDATE, 1).commit().commit();
        notes.create("group", rows(OF_TENANT));

        assertThat(notes.offsets("group")).isEmpty();
        assertDead("group", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStopWaitingWhenTheSourceIsRemovedOrStandsStill(boolean isRemoved) {
        notes.addSource();
        notes.superseded(1, Action.UPDATE, 1).commit();
        notes.create("group", rows(OF_TENANT));
        notes.sink(rows(OF_TENANT));
        assertThat(notes.offsets("group")).isEmpty();
        assertDead("group");
        assertDead("sink");

        if (isRemoved) {
            notes.submit(new Command.RemoveSource("main"));
        } else {
            notes.stepped.advance(300_000);
        }
        notes.stepped.pass(2_000);

        assertThat(notes.offsets("group")).isEmpty();
        assertDead("group", 0);
        assertDead("sink", 0);
    }

    @Test
    void shouldKeepADeadLetterIfTheGroupEndsBeforeTheLaterChangeAndAfterItsRedrive() {
        notes.superseded(1, Action.UPDATE, 1)
                .commit()
                .add(Action.UPDATE, 1, WHOLE)
                .commit();
        notes.create("early", new GroupEnd(1, new StartPosition.AtOffset(1)).addedTo(rows("")));
        notes.create("late", new GroupEnd(2, new StartPosition.AtOffset(2)).addedTo(rows("")));

        assertThat(notes.offsets("early")).isEmpty();
        assertThat(notes.offsets("late")).containsExactly(1L);
        assertDead("late");
        assertDead("early", 0);

        notes.redrive("early");

        assertThat(notes.offsets("early")).isEmpty();
        assertDead("early", 0);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void shouldPassOverInAReplayOnlyIfItsRangeHasTheLaterChange(long to, boolean passes) {
        notes.superseded(1, Action.UPDATE, 1)
                .commit()
                .add(Action.UPDATE, 1, WHOLE)
                .commit();
        GroupState group = notes.create("group", rows(new GroupConfig.Builder()));
        assertThat(notes.offsets("group")).containsExactly(1L);
        StartPosition any = new StartPosition.Earliest();

        notes.submit(new ReplayCommand.BeginReplay(
                group.id(), group.generation(), new Replay.Request(any, any, "", Replay.Way.RANGE_ONLY, false), 0, to));
        long id = notes.stepped.log.appliedIndex();
        notes.submit(new ReplayCommand.PlanReplay(group.id(), id, 0, to, 0, to, 0));
        notes.submit(new ReplayCommand.FeedReplay(
                group.id(),
                id,
                notes.stepped.group("group").planVersion(),
                0,
                to,
                LongStream.range(0, to).toArray(),
                Collections.nCopies((int) to, KeyOrder.NONE),
                false));

        assertThat(notes.offsets("group")).hasSize(passes ? 1 : 0);
        assertDead("group", passes ? new long[0] : new long[] {0});
        assertThat(notes.stepped.group("group").unsettledRows()).isZero();
    }

    @Test
    void shouldDeliverTheUpdateIfItsMessageHidesNothing() {
        notes.superseded(1, Action.UPDATE, 1)
                .commit()
                .add(Action.UPDATE, 1, WHOLE)
                .commit();
        GroupConfig all = new GroupConfig.Builder().build();
        notes.create("other", Transforms.in(all, "{'body':'record.tenant'}"));
        notes.create("hidden", Transforms.in(all, "{'format':'row','exclude':{'public.notes':['body']}}"));
        notes.create("uses", Transforms.in(all, "{'body':'record.body'}"));

        assertThat(notes.offsets("other")).containsExactly(0L, 1L);
        assertThat(notes.offsets("hidden")).containsExactly(0L, 1L);
        assertThat(notes.offsets("uses")).containsExactly(1L);
        assertDead("uses");
    }

    @Test
    void shouldKeepInModeRowsTheVersionWithAValueThatTheSourceCouldNotReadForTheNext() {
        for (int i = 0; i < 2; i++) {
            notes.add(Action.UPDATE, 1, WHOLE, event -> event.unchanged(Notes.json("['body']")));
        }
        notes.unread(1, 0).unread(1, 0).commit();
        notes.create(
                "group", new GroupConfig.Builder().mode(GroupConfig.Mode.ROWS).build());

        assertThat(notes.offsets("group")).containsExactly(1L, 3L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            row    | record.tenant == 7   | transform_failed
            row    | ''                   | transform_failed
            native | record.body == 'new' | filter_failed
            """)
    void shouldRemoveTheOldKeyOfAnUpdateThatASinkCannotSend(String format, String where, String reason) {
        notes.unread(1, 0).unread(3, 2).commit();
        notes.superseded(5, Action.UPDATE, 2, event -> event.oldKeyHash(4).changes(Notes.json("{'id':4}")))
                .commit();
        notes.add(Action.UPDATE, 5, "{'id':5,'tenant':7,'body':'new'}").commit();
        GroupConfig shaped = Transforms.in(
                new GroupConfig.Builder()
                        .actions(List.of("update", "delete"))
                        .where(where)
                        .build(),
                "{'format':'" + format + "'}");

        TaggedFields ofSink =
                Notes.setting(GroupSettings.REMOVE_UNMATCHED, "true").with(GroupConfig.SINK_TAG, Notes.json("kafka"));

        List<String> sent = notes.sink(
                shaped.withSettings(shaped.settings().changedBy(ofSink)),
                /* wholeTransactions= */ false,
                event -> event.action().word() + " " + new String(event.key(), StandardCharsets.UTF_8));
        notes.stepped.pass(2_000);

        assertThat(sent).containsExactly("delete {\"id\":2}", "delete {\"id\":4}", "update {\"id\":5}");
        assertThat(notes.deadLetters("sink"))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("0 " + reason),
                        second -> assertThat(second).startsWith("1 " + reason));
    }
}
