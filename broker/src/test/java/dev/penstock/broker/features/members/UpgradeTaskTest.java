package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Statuses;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.Feature;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** When the cluster's feature level rises: never while a member could come back, or join, with an older program. */
class UpgradeTaskTest {

    private static final int NEWEST = Feature.LATEST_LEVEL;
    private static final long AFTER_MILLIS = 1_000;

    private static final NodeStatus OLD = node(1, 1, 0);

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private final Map<String, NodeStatus> statuses = new HashMap<>(Map.of("n1", upgraded(0), "n2", upgraded(0)));
    private final UpgradeTask task = new UpgradeTask(
            log,
            log,
            log,
            () -> Set.of("n1", "n2", "n3"),
            () -> CompletableFuture.completedFuture(statuses),
            AFTER_MILLIS);

    private static NodeStatus upgraded(long upMillis) {
        return node(NEWEST, 1, upMillis);
    }

    private static NodeStatus node(int level, int formedAt, long upMillis) {
        return Statuses.follower().level(level, formedAt, upMillis).build();
    }

    private String refusal() {
        return task.finish()
                .handle((level, failure) -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    assertThat(cause).isInstanceOf(Refused.class);
                    assertThat(((Refused) cause).code()).isEqualTo(ErrorCode.UPGRADE_UNFINISHED);
                    return String.valueOf(cause.getMessage());
                })
                .join();
    }

    @Test
    void shouldFinishAtAnOperatorsWordOnceAllMembersAreNew() {
        assertThat(task.remedy()).startsWith("finish the upgrade");
        statuses.put("n3", OLD);
        assertThat(refusal()).contains("an older version runs on n3");
        assertThat(task.behind()).containsExactly("n3");
        assertThat(log.featureLevel()).isEqualTo(1);

        statuses.put("n3", upgraded(0));

        assertThat(task.finish()).isCompletedWithValue(NEWEST);
        assertThat(log.supportsAll()).isTrue();
        assertThat(task.finish()).as("said again").isCompletedWithValue(NEWEST);
        task.look();
        assertThat(task.behind()).isEmpty();
    }

    @Test
    void shouldFinishIfTheLevelRisesWhileTheMembersAreAsked() {
        statuses.put("n3", upgraded(0));
        CompletableFuture<Map<String, NodeStatus>> answers = new CompletableFuture<>();
        CompletableFuture<Integer> finished =
                new UpgradeTask(log, log, log, statuses::keySet, () -> answers, AFTER_MILLIS).finish();

        task.finish().join();
        answers.complete(statuses);

        assertThat(finished).isCompletedWithValue(NEWEST);
    }

    /** It may have the old program still: its machine would stop for good. */
    @Test
    void shouldWaitForAMemberThatIsDown() {
        assertThat(refusal()).contains("n3 cannot be asked");

        statuses.put("n1", node(NEWEST, NEWEST, AFTER_MILLIS));
        statuses.put("n2", node(NEWEST, NEWEST, AFTER_MILLIS));
        task.look();

        assertThat(task.behind()).containsExactly("n3");
        assertThat(log.featureLevel()).isEqualTo(1);
    }

    @Test
    void shouldFinishByItselfWhenAllHaveRunForTheTimeGiven() {
        statuses.put("n1", upgraded(AFTER_MILLIS));
        statuses.put("n2", upgraded(AFTER_MILLIS));
        statuses.put("n3", upgraded(AFTER_MILLIS - 1));
        task.look();
        assertThat(log.featureLevel()).isEqualTo(1);

        statuses.put("n3", upgraded(AFTER_MILLIS));
        task.look();

        assertThat(log.featureLevel()).isEqualTo(NEWEST);
    }

    @Test
    void shouldGiveANewClusterTheNewestLevelAtOnce() {
        statuses.replaceAll((node, said) -> node(NEWEST, NEWEST, 0));
        statuses.put("n3", node(NEWEST, NEWEST, 0));

        task.look();

        assertThat(log.featureLevel()).isEqualTo(NEWEST);
    }

    @Test
    void shouldNotTakeInANodeThatWouldStop() {
        assertThat(task.admit(1)).isEmpty();
        statuses.put("n3", upgraded(0));
        assertThat(refusal()).contains("is joining");

        task.joined(1);

        assertThat(task.finish()).isCompletedWithValue(NEWEST);
        assertThat(task.admit(1)).hasValueSatisfying(why -> assertThat(why).contains("feature level " + NEWEST));
        assertThat(task.admit(NEWEST)).isEmpty();
    }
}
