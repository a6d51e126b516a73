package dev.penstock.cluster.faults;

import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Makes the nodes' state large, with random rows of a table that no group selects. Confined to one thread, but for {@link #copyTimeout}. */
final class Ballast {
    static final String TABLE = "ballast";
    static final String CREATE_TABLE =
            "create table ballast (id bigint generated always as identity primary key, data text)";

    private static final int ROW_BYTES = 16 << 10;
    private static final int ROWS_PER_TRANSACTION = 512;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The slowest copy of a state that counts as working. */
    private static final long BYTES_PER_SECOND = 10 << 20;

    private final ClusterRig rig;
    private final Supplier<PenstockClient> client;
    private final SplittableRandom random = new SplittableRandom(0);
    private volatile long bytes;

    Ballast(ClusterRig rig, Supplier<PenstockClient> client) {
        this.rig = rig;
        this.client = client;
    }

    /** Returns when the stream takes at least this much space on each node. Needs a database without other load. */
    void growTo(long goalBytes) throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection(rig.postgres().jdbcUrl());
                Statement statement = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("insert into ballast (data) values (?)")) {
            connection.setAutoCommit(false);
            long end = rig.logEnd();
            while (measure() < goalBytes) {
                byte[] row = new byte[ROW_BYTES];
                for (int i = 0; i < ROWS_PER_TRANSACTION; i++) {
                    random.nextBytes(row);
                    insert.setString(1, Base64.getEncoder().encodeToString(row));
                    insert.addBatch();
                }
                insert.executeBatch();
                statement.execute("truncate ballast");
                connection.commit();
                // Postgres stays one transaction ahead, so that both sides work at the same time.
                rig.awaitLogEnd(end, TIMEOUT);
                end += ROWS_PER_TRANSACTION + 1;
            }
            rig.awaitLogEnd(end, TIMEOUT);
        }
    }

    private long measure() {
        bytes = client.get().stream(ClusterRig.STREAM).bytes();
        return bytes;
    }

    /** Returns how long a node may take to start and to fetch the whole state. */
    Duration copyTimeout() {
        return Duration.ofSeconds(30 + bytes / BYTES_PER_SECOND);
    }
}
