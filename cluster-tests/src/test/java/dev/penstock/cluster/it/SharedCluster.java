package dev.penstock.cluster.it;

import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One embedded Postgres and one cluster with default settings, but for webhooks to this machine, stopped after the last test. Whatever died in the test before
 * is started again; its rows, events and groups are left. A class with {@link OnOwnCluster} has its own, until it ends.
 */
final class SharedCluster implements BeforeEachCallback, ParameterResolver {
    private static final Namespace PLACE = Namespace.create(SharedCluster.class);

    static final String ALLOW_LOCAL_WEBHOOKS = "webhooks: { allowed_networks: [127.0.0.1] }";

    private record Running(TestPostgres postgres, TestCluster cluster) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            cluster.close();
            postgres.close();
        }
    }

    private static Running of(ExtensionContext context) {
        boolean own = context.getRequiredTestClass().isAnnotationPresent(OnOwnCluster.class);
        return own
                ? context.getStore(PLACE).getOrComputeIfAbsent("own", key -> start(), Running.class)
                : context.getRoot().getStore(PLACE).getOrComputeIfAbsent("cluster", key -> start(), Running.class);
    }

    private static Running start() {
        try {
            TestPostgres postgres = TestPostgres.embedded(Map.of());
            return new Running(postgres, TestCluster.start(postgres, ALLOW_LOCAL_WEBHOOKS));
        } catch (Exception e) {
            throw new IllegalStateException("the shared cluster does not start", e);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        of(context).cluster().rig().start();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestPostgres.class || type == ClusterRig.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Running running = of(context);
        return parameter.getParameter().getType() == TestPostgres.class
                ? running.postgres()
                : running.cluster().rig();
    }
}
