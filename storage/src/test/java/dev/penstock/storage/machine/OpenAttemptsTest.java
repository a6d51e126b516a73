package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Granted;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From feature level 11 on, an attempt repeats what it still leases, and is stored no longer than that. */
class OpenAttemptsTest {

    private static final long VISIBILITY = 30_000;

    private final MachineFixture f = new MachineFixture();

    @BeforeEach
    void group() {
        f.append(100, 100);
        f.create("g", Ordering.NONE);
    }

    private void upgrade() {
        f.apply(new Command.RaiseFeatureLevel(Feature.OPEN_ATTEMPTS.level()));
    }

    private Reply receive(long attempt, int messages) {
        return f.apply(new Command.GrantAttempt(new ReceiveAttempt(9, attempt), f.grantOf("g", messages, VISIBILITY)));
    }

    private List<LeaseRef> leases(long attempt, int messages) {
        return MachineFixture.leases(receive(attempt, messages));
    }

    private Reply repeat(long attempt) {
        GroupState g = f.group("g");
        return f.apply(new Command.RepeatAttempt(g.id(), g.generation(), new ReceiveAttempt(9, attempt), VISIBILITY));
    }

    private List<String> rows() {
        List<String> rows = new ArrayList<>();
        try (Cursor cursor = f.store.cursor(ColumnFamily.STATE, KeyRange.prefix(new byte[] {0x36}))) {
            for (; cursor.isValid(); cursor.next()) {
                rows.add(HexFormat.of().formatHex(cursor.key()) + " = "
                        + HexFormat.of().formatHex(cursor.value()));
            }
        }
        return rows;
    }

    @Test
    void shouldRepeatWhatIsStillLeasedAfterARestart() {
        upgrade();
        List<LeaseRef> first = leases(1, 3);
        f.release("g", first.subList(1, 2));
        f.restart();

        Granted again = (Granted) repeat(1);

        assertThat(MachineFixture.leases(again)).isEqualTo(first);
        assertThat(again.deliveries()).containsExactly(1, 0, 1);
        assertThat(f.group("g").leased()).isEqualTo(2);
    }

    @Test
    void shouldGrantNothingMoreToAnAttemptThatHasMessages() {
        upgrade();
        receive(1, 3);

        assertThat(receive(1, 3)).isInstanceOf(Rejected.class);
        assertThat(f.group("g").leased()).isEqualTo(3);
    }

    @Test
    void shouldForgetAnAttemptWhoseClientUsesAReceipt() {
        upgrade();
        List<List<LeaseRef>> got = List.of(leases(1, 3), leases(2, 3), leases(3, 3), leases(4, 1));
        f.restart();

        f.ack("g", got.get(0).subList(2, 3));
        f.nack("g", got.get(1).subList(0, 1), 0);
        f.extend("g", got.get(2).subList(1, 2), 10 * VISIBILITY, false);

        assertThat(rows()).hasSize(1);
        assertThat(List.of(repeat(1), repeat(2), repeat(3))).hasOnlyElementsOfType(Rejected.class);
        assertThat(repeat(4)).isInstanceOf(Granted.class);
    }

    @Test
    void shouldForgetAnAttemptWithItsLastLease() {
        upgrade();
        f.release("g", leases(1, 3));
        assertThat(rows()).isEmpty();

        receive(2, 3);
        f.stampMillis += VISIBILITY;
        f.expire();
        assertThat(rows()).isEmpty();

        receive(3, 3);
        GroupState g = f.group("g");
        f.apply(new GroupCommand.SeekGroup(g.id(), g.generation(), new StartPosition.Earliest()));
        f.apply(new Command.Sweep(100));
        assertThat(rows()).isEmpty();
    }

    @Test
    void shouldRepeatAnAttemptFromBeforeTheUpgrade() {
        List<LeaseRef> first = leases(1, 3);
        assertThat(rows()).isEmpty();
        upgrade();

        assertThat(MachineFixture.leases(repeat(1))).isEqualTo(first);
    }

    @Test
    void shouldWriteItsRowAsTheFormatSays() {
        upgrade();
        f.stampMillis = 1 << 21;
        Granted granted = (Granted) receive(1, 2);

        String key = "36" + "0000000000000009" + "0000000000000001";
        String leases = "%02x%02x00".formatted(f.group("g").generation(), granted.leaseIndex());
        assertThat(rows()).containsExactly(key + " = 0101" + leases + "b0ea8101" + "e0a79201" + "020002");
    }
}
