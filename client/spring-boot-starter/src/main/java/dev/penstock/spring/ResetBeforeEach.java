package dev.penstock.spring;

import dev.penstock.client.ThrowawayNode;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Resets the node of a test's application context. Stateless. */
final class ResetBeforeEach implements BeforeEachCallback {

    @Override
    public void beforeEach(ExtensionContext context) {
        SpringExtension.getApplicationContext(context)
                .getBean(ThrowawayNode.class)
                .reset();
    }
}
