package dev.penstock.testkit;

import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The extension behind {@link OnSharedCluster}. {@link Admission} lets one class at a time get here. */
final class SharedCluster implements ParameterResolver {
    private static final Namespace PLACE = Namespace.create(SharedCluster.class);

    /** Holds the nodes between two classes. Nodes that a class could not clean up are not lent again. */
    private static final class Lender implements AutoCloseable {
        private volatile @Nullable InProcessNodes idle;

        Loan lend(Class<? extends Schema> schema) {
            try {
                InProcessNodes nodes = idle == null ? new InProcessNodes("") : idle;
                idle = null;
                return new Loan(
                        this,
                        nodes,
                        InProcessCluster.borrowing(
                                nodes, schema.getConstructor().newInstance()));
            } catch (IOException | SQLException | ReflectiveOperationException e) {
                throw new IllegalStateException("the shared cluster does not start", e);
            }
        }

        @Override
        public void close() throws IOException {
            if (idle != null) {
                idle.close();
            }
        }
    }

    private record Loan(Lender lender, InProcessNodes nodes, InProcessCluster cluster) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            cluster.close();
            lender.idle = nodes;
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestCluster.class || type == InProcessCluster.class;
    }

    @Override
    public InProcessCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext ofClass = context;
        while (ofClass.getTestMethod().isPresent()) {
            ofClass = ofClass.getParent().orElseThrow();
        }
        Lender lender =
                context.getRoot().getStore(PLACE).getOrComputeIfAbsent(Lender.class, key -> new Lender(), Lender.class);
        Class<? extends Schema> schema = context.getRequiredTestClass()
                .getAnnotation(OnSharedCluster.class)
                .value();
        return ofClass.getStore(PLACE)
                .getOrComputeIfAbsent(Loan.class, key -> lender.lend(schema), Loan.class)
                .cluster();
    }
}
