package dev.penstock.replicator.flow;

import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Base of a class whose tests share one Postgres; each method creates a source of its own. */
@ExtendWith(SharedPostgres.class)
abstract class PostgresTestBase {

    SourceHarness source;

    @BeforeEach
    final void openSource(PostgresAddress postgres) throws SQLException {
        source = new SourceHarness(postgres);
    }

    @AfterEach
    final void closeSource() throws SQLException {
        source.close();
    }
}
