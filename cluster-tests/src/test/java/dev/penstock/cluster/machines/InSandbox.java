package dev.penstock.cluster.machines;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method in a {@link Sandbox}, which is its only parameter. The method runs in another JVM, on a new instance
 * of its class, so {@code @BeforeEach} has no effect on it. Without root or one of the programs the test is skipped.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SandboxExtension.class)
public @interface InSandbox {
    /** The programs that the test needs. By default these are all that networks, disks and consumers use. */
    String[] programs() default {
        "ip",
        "ss",
        "nft",
        "tc",
        "perl",
        "mkfs.ext4",
        "mountpoint",
        "fsfreeze",
        "fstrim",
        "fallocate",
        "node",
        "python3",
        "haproxy"
    };
}
