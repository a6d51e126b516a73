package dev.penstock.storage.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand.Redrive;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.table.DeadLetterTable;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which transforms go with a dead letter from group a to b and c. */
class PassedGroupsTest {

    private final MachineFixture f = new MachineFixture();

    @BeforeEach
    void createChain() {
        f.apply(new Command.RaiseFeatureLevel(5));
        f.append(100, 1);
        for (String name : List.of("a", "b", "c")) {
            f.create(name, GroupConfig.Ordering.NONE);
            f.maxDeliveries(name, 1);
        }
        link("a", "b");
        link("b", "c");
    }

    private void link(String from, String to) {
        f.apply(f.update(from, new GroupChange.Builder().deadLetterGroup(to).build()));
    }

    private void upgrade() {
        f.apply(new Command.RaiseFeatureLevel(6));
    }

    private void transform(String group, String rule) {
        TaggedFields settings = TaggedFields.NONE.with(GroupConfig.TRANSFORM_TAG, rule.getBytes(UTF_8));
        f.apply(new GroupCommand.UpdateGroupWithParts(
                f.update(group, new GroupChange.Builder().build().withSettings(settings)), GroupParts.NONE));
    }

    private void failFirst() {
        f.grant("a", 1, 0);
        assertThat(f.moveToDeadLetters("a", 0)).isOne();
    }

    private void failIn(String group) {
        f.nack(group, f.retry(group, 1000, MachineFixture.redriven(0)), 0);
    }

    private void delete(String name) {
        f.apply(new GroupCommand.DeleteGroup(f.group(name).id(), f.group(name).generation()));
    }

    private List<String> rulesIn(String name) {
        GroupState holder = f.group(name);
        DeadLetter letter = DeadLetterTable.get(f.store, holder.id(), DeadLetter.Place.REDRIVEN, 0)
                .deadLetter();
        try (MachineView view = f.machine.openView()) {
            return view.deadLetters().earlierTransforms(letter, holder).stream()
                    .map(rule -> new String(rule, UTF_8))
                    .toList();
        }
    }

    private List<String> rows() {
        List<String> rows = new ArrayList<>();
        try (Cursor cursor = f.store.cursor(ColumnFamily.STATE, KeyRange.prefix(new byte[] {0x25}))) {
            for (; cursor.isValid(); cursor.next()) {
                rows.add(HexFormat.of().formatHex(cursor.value()));
            }
        }
        return rows;
    }

    @Test
    void shouldKeepTheLastRuleOfAGroupThatIsDeletedAndCreatedAgain() {
        upgrade();
        transform("a", "old");
        failFirst();
        transform("a", "new");

        delete("a");
        f.create("a", GroupConfig.Ordering.NONE);

        assertThat(rulesIn("b")).containsExactly("new");
        f.move("b", f.group("a").id(), 0);
        assertThat(rulesIn("a")).containsExactly("new");
    }

    @Test
    void shouldApplyLaterRulesOfEveryGroupInAChain() {
        upgrade();
        failFirst();
        failIn("b");

        transform("a", "A");
        transform("b", "B");

        assertThat(rulesIn("c")).containsExactly("A", "B");
        delete("a");
        delete("b");
        assertThat(rulesIn("c")).containsExactly("A", "B");
        assertThat(rows()).containsExactly("0141", "0142", "01020102");
    }

    @Test
    void shouldKeepTheOriginOfAnOlderDeadLetterThatFailsAgain() {
        failFirst();
        upgrade();
        transform("a", "A");

        failIn("b");

        assertThat(rulesIn("c")).containsExactly("A");
    }

    @Test
    void shouldKeepTheOriginOfAnOlderDeadLetterThatIsRedriven() {
        failFirst();
        upgrade();
        transform("a", "A");

        f.move("b", f.group("c").id(), 0);

        assertThat(rulesIn("c")).containsExactly("A");
    }

    @Test
    void shouldKeepTheRuleInACircleOfGroups() {
        upgrade();
        link("b", "a");
        transform("a", "A");
        failFirst();
        failIn("b");

        f.move("a", Redrive.TO_ORIGIN, 0);

        assertThat(rulesIn("b")).containsExactly("A");
    }

    @Test
    void shouldForgetTheGroupsInBetweenWhenItReturns() {
        failFirst();
        upgrade();
        transform("b", "B");

        f.move("b", Redrive.TO_ORIGIN, 0);

        assertThat(rulesIn("a")).isEmpty();
    }

    @Test
    void shouldKeepNothingOfAGroupWhoseStreamHasNoDeadLetters() {
        upgrade();
        transform("a", "A");

        delete("a");

        assertThat(rows()).isEmpty();
    }

    @Test
    void shouldWriteTheRowsOfLevel5UntilTheUpgradeIsFinished() {
        failFirst();
        failIn("b");
        transform("a", "A");

        delete("a");

        assertThat(rows()).isEmpty();
    }
}
