package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.GroupConfig.Ordering;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiredLeasesTest {

    private final MachineFixture f = new MachineFixture();

    @Test
    void shouldRecordALeaseThatRunsOutOnlyFromLevelNineOn() {
        f.apply(new Command.RaiseFeatureLevel(8));
        f.create("g", Ordering.NONE);
        f.append(100, 3);
        f.nack("g", f.grant("g", 1, 1_000), 0);
        letNextExpire();
        assertThat(mayHaveExpired(0L, 1L)).containsExactly(true, true);

        f.apply(new Command.RaiseFeatureLevel(9));
        letNextExpire();
        f.nack("g", f.retry("g", 1_000, 2), 0);
        f.restart();

        assertThat(mayHaveExpired(0L, 1L, 2L)).containsExactly(false, false, true);
    }

    private void letNextExpire() {
        f.grant("g", 1, 1_000);
        f.stampMillis += 1_000;
        f.expire();
    }

    private List<Boolean> mayHaveExpired(Long... offsets) {
        try (MachineView view = f.machine.openView()) {
            return List.of(offsets).stream()
                    .map(offset -> view.mayHaveExpired(f.group("g"), offset))
                    .toList();
        }
    }
}
