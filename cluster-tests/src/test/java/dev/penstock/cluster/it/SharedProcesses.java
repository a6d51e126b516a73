package dev.penstock.cluster.it;

import dev.penstock.testkit.Admission;
import dev.penstock.testkit.ClassTimes;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The extension behind {@link OnSharedProcesses}. It gives the cluster to one test, or to the witnesses of one scene, at a time. */
final class SharedProcesses implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
    private static final Namespace PLACE = Namespace.create(SharedProcesses.class);

    /** The cluster runs from the first test to the end of the last class, and counts as one class with busy processes. */
    private static final class Stage {
        private int classes;
        private Runnable leaveMachine;
        private ProcessCluster cluster;
        private int tests;

        /** What has the cluster while there are tests: the name of a scene, or the context of a single test. */
        private Object holder;

        private WitnessScene scene;

        synchronized void addClass() {
            classes++;
        }

        synchronized void removeClass() throws IOException {
            if (--classes == 0 && cluster != null) {
                cluster.close();
                cluster = null;
                leaveMachine.run();
            }
        }

        /** A witness that comes when another one waits for the kill already gets a later scene. */
        synchronized WitnessScene enter(Object newcomer, ExtensionContext context) throws Exception {
            while (tests > 0 && !(holder.equals(newcomer) && scene.getPhase() == 0 && scene.getArrivedParties() == 0)) {
                wait();
            }
            if (tests == 0) {
                startNodes(context);
                holder = newcomer;
                scene = new WitnessScene(cluster.rig());
            }
            scene.register();
            tests++;
            return scene;
        }

        private void startNodes(ExtensionContext context) throws Exception {
            if (cluster == null) {
                cluster = ProcessCluster.prepare(TestCluster.LOCAL_WEBHOOKS);
                leaveMachine = Admission.enter(Weight.Kind.BUSY_PROCESSES, 2, context);
            }
            cluster.rig().start();
        }

        synchronized void leave() {
            tests--;
            notifyAll();
        }
    }

    /** JUnit closes it after the test, and after its {@link Witness}. */
    private record Turn(Stage stage, WitnessScene scene, Class<?> type, long startNanos) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            scene.arriveAndDeregister();
            stage.leave();
            ClassTimes.add(type, Duration.ofNanos(System.nanoTime() - startNanos));
        }
    }

    private static Stage stage(ExtensionContext context) {
        return context.getRoot().getStore(PLACE).getOrComputeIfAbsent(Stage.class, key -> new Stage(), Stage.class);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        stage(context).addClass();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        stage(context).removeClass();
    }

    /** A constructor gets the same parameters as the test that it is called for. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType()
                == (sceneOf(context).isPresent() ? Witness.class : ProcessCluster.class);
    }

    private static Optional<Object> sceneOf(ExtensionContext context) {
        return context.getTestMethod()
                .map(test -> test.getAnnotation(WitnessOf.class))
                .map(WitnessOf::value);
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Stage stage = stage(context);
        Turn turn = stored(context, Turn.class, () -> {
            WitnessScene scene = stage.enter(sceneOf(context).orElse(context), context);
            return new Turn(stage, scene, context.getRequiredTestClass(), System.nanoTime());
        });
        return sceneOf(context).isEmpty()
                ? stage.cluster
                : stored(context, Witness.class, () -> new Witness(stage.cluster, turn.scene()));
    }

    private static <T> T stored(ExtensionContext context, Class<T> type, Callable<T> creation) {
        return context.getStore(PLACE)
                .getOrComputeIfAbsent(
                        type,
                        key -> {
                            try {
                                return creation.call();
                            } catch (Exception e) {
                                throw new IllegalStateException("the shared processes are not available", e);
                            }
                        },
                        type);
    }
}
