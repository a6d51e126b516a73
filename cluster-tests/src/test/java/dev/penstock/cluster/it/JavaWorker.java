package dev.penstock.cluster.it;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The worker of {@link HealthyMessagesClusterIT}, which describes what it has to do. */
final class JavaWorker {

    private JavaWorker() {}

    public static void main(String[] args) {
        ConsumeOptions options = ConsumeOptions.defaults()
                .concurrency(Integer.parseInt(System.getenv("CONCURRENCY")))
                .timeout(Duration.ofMillis(Long.parseLong(System.getenv("TIMEOUT_MILLIS"))))
                .onError((error, message) -> {});
        GroupConsumer consumer =
                PenstockClient.fromEnvironment().consumer(System.getenv("GROUP"), JavaWorker::handle, options);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            consumer.stop();
            System.out.println("stopping 0 0");
            consumer.close();
        }));
        consumer.run();
    }

    private static void handle(Message message) {
        String job = message.event().row().path("job").asText();
        String act = message.event().row().path("act").asText();
        String delivery = job + " " + message.deliveryCount();
        System.out.println("begin " + delivery);
        if (act.equals("fail")) {
            throw new IllegalStateException("refused");
        }
        while (!act.equals("ok") && !Files.exists(Path.of(System.getenv("GATES"), job))) {
            if (Thread.interrupted() && act.equals("wait")) {
                System.out.println("signalled " + delivery);
                return;
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        System.out.println("end " + delivery);
    }
}
