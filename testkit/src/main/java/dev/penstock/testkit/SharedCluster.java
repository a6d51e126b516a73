package dev.penstock.testkit;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The extension behind {@link OnSharedCluster}. {@link Admission} limits how many classes get here at once, and so the number of clusters. */
final class SharedCluster implements ParameterResolver {
    private static final Namespace PLACE = Namespace.create(SharedCluster.class);

    private static InProcessCluster start(OnSharedCluster terms) {
        try {
            InProcessCluster cluster = InProcessCluster.withoutSource(
                    terms.value().getConstructor().newInstance());
            if (!terms.perTest()) {
                cluster.addSource();
                cluster.leader();
            }
            return cluster;
        } catch (IOException | SQLException | ReflectiveOperationException e) {
            throw new IllegalStateException("the shared cluster does not start", e);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestCluster.class || type == InProcessCluster.class;
    }

    /** A constructor gets the same cluster as the test that it is called for. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public InProcessCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        OnSharedCluster terms = context.getRequiredTestClass().getAnnotation(OnSharedCluster.class);
        ExtensionContext borrower = context;
        while (!terms.perTest() && borrower.getTestMethod().isPresent()) {
            borrower = borrower.getParent().orElseThrow();
        }
        return borrower.getStore(PLACE)
                .computeIfAbsent(InProcessCluster.class, key -> start(terms), InProcessCluster.class);
    }
}
