package example;

import io.awspring.cloud.sqs.annotation.SqsListener;
import java.math.BigDecimal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Writes an invoice for each new order. */
@SpringBootApplication
public class Invoices {
    private static final Logger LOG = LoggerFactory.getLogger(Invoices.class);

    record Order(Long id, Long customerId, BigDecimal amount) {}

    /** An event can come twice, so real work should pass the id on as its idempotency key. */
    record Event(String id, String action, Order record) {}

    public static void main(String[] args) {
        SpringApplication.run(Invoices.class, args);
    }

    /** Spring acknowledges the message when this returns. If it throws, the message comes again after its lease. */
    @SqsListener("example-invoices")
    void write(Event event) {
        if (event.action().equals("gap")) {
            LOG.error("orders may be missing before the event {}", event.id());
        } else if (event.action().equals("insert")) {
            Order order = event.record();
            LOG.info("invoice of {} to customer {} for order {}", order.amount(), order.customerId(), order.id());
        }
    }
}
