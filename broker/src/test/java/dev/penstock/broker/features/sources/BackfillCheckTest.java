package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackfillCheckTest {

    private final LocalLog log = new LocalLog();
    private final BackfillCheck check = new BackfillCheck(log);
    private final CompletableFuture<List<BackfillTarget>> response = new CompletableFuture<>();

    @BeforeEach
    void addSource() {
        log.submit(List.of(new Command.SourceIntent("shop", "shop", "slot", "publication")))
                .join();
        check.askThrough((source, tables) -> response);
    }

    private List<String> find() {
        return check.findInTime("shop", List.of("public.orders"), false).join().tables();
    }

    @Test
    void shouldAskToTryAgainUntilASlowPostgresHasResponded() {
        assertThatThrownBy(this::find).hasMessageContaining("try again");

        response.complete(List.of(BackfillTarget.of(TableName.parse("public.orders_1"))));

        assertThat(find()).containsExactly("public.orders_1");
    }

    @Test
    void shouldNotSkipTheCheckAfterAStatementHasRunOutOfTime() {
        Refused late =
                new Refused(ErrorCode.SOURCE_UNAVAILABLE, Failure.of("canceled").coded(Failure.Code.TIMED_OUT));
        response.completeExceptionally(late);

        assertThatThrownBy(this::find).hasCause(late);
    }

    @Test
    void shouldTakeTheTablesUncheckedWhilePostgresIsDown() {
        response.completeExceptionally(new Refused(ErrorCode.SOURCE_UNAVAILABLE, "connection refused"));

        assertThat(find()).containsExactly("public.orders");
    }
}
