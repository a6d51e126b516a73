package dev.penstock.cluster.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** This test runs together with all others of the same scene, and one killed leader serves them all. See {@link Witness}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Execution(ExecutionMode.CONCURRENT)
@interface WitnessOf {
    Name value();

    /** One scene with all witnesses would be too much for two cores. */
    enum Name {
        CONSUMERS,
        COPIES,
        /** Its only witness also freezes the leader. */
        SINK_SERVERS
    }
}
