package dev.penstock.cluster.it;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.config.SqsBootstrapConfiguration;
import io.awspring.cloud.sqs.config.SqsMessageListenerContainerFactory;
import java.time.Duration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/** A program with a listener of Spring Cloud AWS that has all defaults. Its arguments are a queue, and the seconds that each job takes. */
@Configuration(proxyBeanMethods = false)
@Import(SqsBootstrapConfiguration.class)
class SlowSpringJobs {

    public static void main(String[] args) {
        System.setProperty("queue", args[0]);
        System.setProperty("seconds", args[1]);
        new AnnotationConfigApplicationContext(SlowSpringJobs.class);
    }

    @Bean
    SqsMessageListenerContainerFactory<Object> defaultSqsListenerContainerFactory() {
        return SqsMessageListenerContainerFactory.builder()
                .sqsAsyncClient(SqsAsyncClient.create())
                .build();
    }

    @SqsListener("${queue}")
    void work(String body) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(Long.getLong("seconds")));
        System.out.println(body);
    }
}
