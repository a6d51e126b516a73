package dev.penstock.sinks.types.queues;

import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Feature;
import java.util.concurrent.TimeUnit;

/**
 * What every sink for a queue is told.
 *
 * @param waitMillis the time for one step of a batch, which may have to connect, to write, and to wait for confirmations
 */
public record QueueOptions(boolean allowsLoss, int waitMillis) {

    public static final Setting<Boolean> ALLOW_LOSS = Setting.tagged(
                    1,
                    Feature.QUEUE_SINKS,
                    "allow_loss",
                    ValueType.flag(),
                    "Whether the sink accepts a destination that may drop what it has confirmed.")
            .byDefault(false)
            .as(Role.HARMLESS)
            .safe();

    private static final long BATCH_BYTES = 4 << 20;

    public static QueueOptions of(SinkConfig config) {
        return new QueueOptions(config.get(ALLOW_LOSS), Math.toIntExact(config.timeoutMillis() / 3));
    }

    public static SinkLimits limits(SinkConfig config) {
        return config.limits(BATCH_BYTES, 1, true);
    }

    /** Returns the value of {@link System#nanoTime} at which a step that begins now must end. */
    public long deadlineNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    }

    /** Takes the cause of a loss with its fix, and throws it as a {@link SinkFailure} unless the user has accepted losses. */
    public void refuseLoss(String finding) {
        if (!allowsLoss) {
            throw new SinkFailure(
                    Outcome.needsRepair(Failure.foreign(finding + ", or accept this with the setting allow_loss")
                            .coded(Failure.Code.DROPS_MESSAGES)));
        }
    }
}
