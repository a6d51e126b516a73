package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingAppendsTest {

    @Test
    void shouldNotLetAMessageThatWasReadLateHideTheLagOfTheCommits() throws SourceFault {
        FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);
        PendingAppends pending = new PendingAppends(log, 1, SourcePosition.ORIGIN, () -> {});
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        batch.add(message(7).commitMicros(9_000).build());
        batch.add(message(16).commitMicros(1_000).xid(5).build());
        pending.add(batch.build(), CompletableFuture.completedFuture(new SourceLog.AppendOutcome.Stored(0, 2)));

        assertThat(pending.takeStored()).isNotNull();

        assertThat(pending.storedCommitMicros()).isEqualTo(1_000);
    }

    private static ChangeEvent.Builder message(long lsn) {
        return new ChangeEvent.Builder(
                new SourcePosition(1, new Lsn(lsn), 0), Action.MESSAGE, EventSubject.message("m"));
    }
}
