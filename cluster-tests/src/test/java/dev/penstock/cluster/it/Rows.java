package dev.penstock.cluster.it;

import dev.penstock.testkit.TestCluster;
import java.sql.SQLException;

/** Rows written by hand into {@code orders}. */
public final class Rows {
    private Rows() {}

    /** One transaction; returns the offset of its first event when all of them are in the log. */
    public static long insert(TestCluster cluster, int count) throws SQLException, InterruptedException {
        long from = cluster.logEnd();
        cluster.postgres()
                .execute("insert into orders (status, note) select 'new', 'row ' || n from generate_series(1, " + count
                        + ") n");
        cluster.awaitLogEnd(from + count);
        return from;
    }

    /** About two kilobytes each, which compress to half of that: to fill the Raft log. */
    public static void insertLarge(TestCluster cluster, int count) throws SQLException, InterruptedException {
        long from = cluster.logEnd();
        cluster.postgres()
                .execute("insert into orders (status, note) select 'large', (select string_agg(md5(n::text || k ||"
                        + " random()), '') from generate_series(1, 64) k) from generate_series(1, " + count + ") n");
        cluster.awaitLogEnd(from + count);
    }
}
