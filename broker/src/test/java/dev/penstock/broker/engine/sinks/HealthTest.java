package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.FileSink;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HealthTest {

    private static final long HOUR = TimeUnit.HOURS.toMillis(1);
    private static final long FIVE_DAYS = TimeUnit.DAYS.toMillis(5);
    private static final long MONDAY = TimeUnit.DAYS.toMillis(20_000);
    private static final Outcome DOWN = Outcome.unavailable("down");

    private final List<Effect> effects = new ArrayList<>();
    private final Health health = new Health(FIVE_DAYS, effects);

    private static SinkSpec failingSince(long wallMillis) {
        return new SinkSpec(
                "copy",
                1,
                "",
                false,
                wallMillis,
                SinkLimits.DEFAULT,
                () -> new FileSink(Path.of("")),
                new SinkSpec.Leased());
    }

    @Test
    void shouldNotCountAQuietTimeAsAFailure() {
        SinkSpec spec = failingSince(0);
        long saturday = MONDAY + FIVE_DAYS;

        assertThat(health.failed(spec, DOWN, MONDAY)).isFalse();
        assertThat(health.failed(spec, DOWN, MONDAY + 90_000)).isFalse();
        assertThat(effects).containsExactly(new Effect.RecordFailingSince(spec, MONDAY));

        for (int hour = 0; hour < 5 * 24; hour++) {
            assertThat(health.failed(spec, DOWN, saturday + hour * HOUR)).isFalse();
        }
        assertThat(health.failed(spec, DOWN, saturday + FIVE_DAYS)).isTrue();
    }

    /** A later leader knows only what is recorded. */
    @Test
    void shouldForgetFailuresInAQuietTime() {
        SinkSpec spec = failingSince(MONDAY);
        health.reset(spec);

        health.look(spec, MONDAY + HOUR);
        health.look(spec, MONDAY + 13 * HOUR);
        assertThat(effects).isEmpty();
        health.look(spec, MONDAY + 15 * HOUR);

        assertThat(effects).containsExactly(new Effect.RecordFailingSince(spec, 0));
    }
}
