package dev.penstock.cluster.measure;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Waits for something that another process does. Stateless. */
public final class Await {
    private Await() {}

    /** Polls the condition until it holds. An exception counts as "not yet", and is the cause if the time runs out. */
    public static void until(String what, int timeoutSeconds, Callable<Boolean> condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        Exception last = null;
        for (int pauseMillis = 2; System.nanoTime() < deadline; pauseMillis = Math.min(250, pauseMillis * 2)) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                last = e;
            }
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
        }
        throw new IllegalStateException("expected within " + timeoutSeconds + " s that " + what, last);
    }

    /** Polls at a steady interval, for a wait that is being timed. An exception of the condition ends it. */
    public static void polling(String what, Duration timeout, Duration interval, Callable<Boolean> condition)
            throws Exception {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("expected within " + timeout.toSeconds() + " s that " + what);
            }
            TimeUnit.NANOSECONDS.sleep(interval.toNanos());
        }
    }
}
