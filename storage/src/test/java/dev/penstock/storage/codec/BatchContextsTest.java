package dev.penstock.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchContextsTest {

    private static final String ANN = "{\"user\":\"ann\"}";
    private static final String BOB = "{\"user\":\"robert\"}";

    @Test
    void shouldGiveEachEventItsContextAndStoreEachContextOnce() {
        List<String> contexts = List.of("", ANN, ANN, BOB, "", ANN, "\"too_large\"", BOB, "", "");

        EventBatch read = BatchCodec.decode(BatchCodec.encode(batch(contexts)));

        assertThat(IntStream.range(0, read.size())
                        .mapToObj(i -> text(read.event(i).context())))
                .isEqualTo(contexts);
        assertThat(text(read.bodies())).containsOnlyOnce(ANN).containsOnlyOnce(BOB);
    }

    @Test
    void shouldCountTheContextInTheSizeOfEachEventWithoutTheBodies() {
        EventBatch.Columns columns = BatchCodec.columns(BatchCodec.encode(batch(List.of(ANN, ANN, BOB, ""))));

        assertThat(IntStream.range(0, 4).map(i -> columns.valueBytes(i) - columns.bodyLength(i)))
                .containsExactly(ANN.length(), ANN.length(), BOB.length(), 0);
    }

    private static EventBatch batch(List<String> contexts) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        for (String context : contexts) {
            SourcePosition at = new SourcePosition(1, new Lsn(100), batch.count());
            batch.add(new ChangeEvent.Builder(at, Action.MESSAGE, EventSubject.message("note"))
                    .build()
                    .withContext(context.getBytes(StandardCharsets.UTF_8)));
        }
        return batch.build();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
