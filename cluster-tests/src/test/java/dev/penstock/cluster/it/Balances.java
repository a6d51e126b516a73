package dev.penstock.cluster.it;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.ExactlyOnce;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.PenstockClient;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Does in Java what {@code examples/typescript} does. Its arguments are a JDBC URL and the number of messages after which it crashes. */
final class Balances {

    static final String GROUP = "example-balances";
    static final int CRASHED = 9;

    private static final String BOOK = "insert into balances values (?, ?)"
            + " on conflict (customer_id) do update set total = balances.total + excluded.total";

    private record Order(long id, long customerId, BigDecimal amount) {}

    private Balances() {}

    public static void main(String[] args) throws SQLException {
        PenstockClient client = PenstockClient.fromEnvironment();
        MessageHandler handler =
                ExactlyOnce.open(client, GROUP, database(args[0])).handler(Balances::book);
        AtomicInteger left = new AtomicInteger(Integer.parseInt(args[1]));
        MessageHandler crashing = message -> {
            handler.handle(message);
            if (left.decrementAndGet() == 0) {
                // The work is committed, and the message is not acknowledged.
                Runtime.getRuntime().halt(CRASHED);
            }
        };
        client.consumer(GROUP, crashing, ConsumeOptions.defaults().concurrency(4))
                .run();
    }

    static DataSource database(String jdbcUrl) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(jdbcUrl);
        return database;
    }

    private static void book(Message message, Connection transaction) throws SQLException {
        Order order = message.event().row(Order.class);
        try (PreparedStatement book = transaction.prepareStatement(BOOK)) {
            book.setLong(1, order.customerId());
            book.setBigDecimal(2, order.amount());
            book.executeUpdate();
        }
        System.out.println("booking order " + order.id());
    }
}
