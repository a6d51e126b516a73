package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.expressions.SqlCondition;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MisreadConditionsIT extends DocumentsTestBase {
    private static final String WHERE = "\"payState\" != 'PAID'";

    @Test
    void shouldStopATimerOfAReleaseUntilItIsStoredAgain() throws Exception {
        sql("alter table orders add \"payState\" text, add at timestamptz");
        DocumentTree misread = timer(new DocumentTree.Condition("(E'PAID' != E'payState')", List.of()));
        build(misread);
        stopLeader();
        store(misread);
        sql("insert into orders (id, \"payState\", at) values (4, 'PAID', now()), (5, 'OPEN', now())");

        startLeader();

        await(() -> state().progress().isBroken());
        assertThat(state().progress().problem().orElseThrow().text())
                .contains("another meaning", "penstock timers update docs");
        store(timer(SqlCondition.of(WHERE, "payState"::equals)));
        await(() -> !documents().isEmpty());
        assertThat(after()).containsExactly("INSERT 5");
    }

    private static DocumentTree timer(DocumentTree.Condition where) {
        return root("orders").timed(Optional.of(where), new Timer(new Timer.Settings("at", 0, "UTC", true), 1));
    }

    private void store(DocumentTree tree) {
        submit(new DocumentCommand.PutDocuments(
                1,
                new DocumentDefinition(
                        NAME,
                        tree,
                        0,
                        JSON.createObjectNode().put("where", WHERE).toString()),
                false));
    }
}
