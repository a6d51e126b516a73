package dev.penstock.testkit;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The extension behind {@link OnSharedCluster}. {@link Admission} limits how many classes get here at once, and so the number of clusters. */
final class SharedCluster implements ParameterResolver {
    private static final Namespace PLACE = Namespace.create(SharedCluster.class);

    /** Holds the nodes between two loans. Nodes that a class could not clean up are not lent again. */
    private static final class Lender implements AutoCloseable {
        private final Queue<InProcessNodes> idle = new ConcurrentLinkedQueue<>();

        Loan lend(OnSharedCluster terms) {
            try {
                InProcessNodes returned = idle.poll();
                InProcessNodes nodes = returned == null ? new InProcessNodes(3, List.of()) : returned;
                nodes.startStopped();
                InProcessCluster cluster = InProcessCluster.borrowing(
                        nodes, terms.value().getConstructor().newInstance());
                if (!terms.perTest()) {
                    cluster.addSource();
                    cluster.leader();
                }
                return new Loan(this, nodes, cluster);
            } catch (IOException | SQLException | ReflectiveOperationException e) {
                throw new IllegalStateException("the shared cluster does not start", e);
            }
        }

        @Override
        public void close() throws IOException {
            for (InProcessNodes nodes : idle) {
                nodes.close();
            }
        }
    }

    private record Loan(Lender lender, InProcessNodes nodes, InProcessCluster cluster) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            try {
                cluster.close();
            } catch (IOException | RuntimeException e) {
                nodes.close();
                throw e;
            }
            lender.idle.add(nodes);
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
        Lender lender =
                context.getRoot().getStore(PLACE).computeIfAbsent(Lender.class, key -> new Lender(), Lender.class);
        return borrower.getStore(PLACE)
                .computeIfAbsent(Loan.class, key -> lender.lend(terms), Loan.class)
                .cluster();
    }
}
