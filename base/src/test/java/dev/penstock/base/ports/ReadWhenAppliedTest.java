package dev.penstock.base.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadWhenAppliedTest {

    private final LocalLog log = new LocalLog();
    private final List<Long> reads = new ArrayList<>();

    private void apply(String source) {
        log.submit(List.of(new Command.SourceIntent(source, "shop", source, source)))
                .join();
    }

    @Test
    void shouldReadOnlyWhatWasAppliedSince() {
        ReadWhenApplied<Long> index = new ReadWhenApplied<>(log, view -> {
            reads.add(view.appliedIndex());
            return view.appliedIndex();
        });
        apply("first");

        long first = log.appliedIndex();
        assertThat(List.of(index.get(), index.get())).containsExactly(first, first);
        apply("second");

        assertThat(index.get()).isGreaterThan(first).isEqualTo(log.appliedIndex());
        assertThat(reads).hasSize(2);
    }

    /** It comes between the look at the index and the view: a value may be newer than it is known to be, never older. */
    @Test
    void shouldReadAgainAfterAnEntryThatWasAppliedMeanwhile() {
        ReadWhenApplied<Integer> read = new ReadWhenApplied<>(log, view -> {
            if (reads.isEmpty()) {
                apply("meanwhile");
            }
            reads.add(view.appliedIndex());
            return reads.size();
        });

        assertThat(List.of(read.get(), read.get(), read.get())).containsExactly(1, 2, 2);
    }
}
