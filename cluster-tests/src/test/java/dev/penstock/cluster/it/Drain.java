package dev.penstock.cluster.it;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for consumers to work off a backlog. How long that takes depends on the machine, so only a standstill is a failure. */
public final class Drain {
    public static final Duration STANDSTILL = Duration.ofSeconds(60);

    private Drain() {}

    /** Returns false if the number of acknowledged messages stops rising before the end. */
    public static boolean await(BooleanSupplier isDone, LongSupplier acknowledged) {
        try {
            while (!isDone.getAsBoolean()) {
                long before = acknowledged.getAsLong();
                Awaitility.await()
                        .atMost(STANDSTILL)
                        .until(() -> acknowledged.getAsLong() > before || isDone.getAsBoolean());
            }
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }
}
