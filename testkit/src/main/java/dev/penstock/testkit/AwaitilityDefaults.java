package dev.penstock.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Suits Awaitility to tests that share their machine and their JVM with others. JUnit loads this extension in every module. */
public final class AwaitilityDefaults implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        // An awaited condition holds at some time or never does, so a long limit only avoids false failures.
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
        // Otherwise a wait would fail for a thread of another class, such as one of Ratis that ends with its leader.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
