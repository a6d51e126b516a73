package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.sources.rowjudge.Findings.Count;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The judge of rows. Each seed draws a {@link Story}, which a {@link Trial} plays while a trigger records each change. The {@link Verdict} holds
 * the {@link ValueLaw}, the {@link SelectionLaw}, the {@link RecipientLaw} and the {@link CopyLaw} against that record. {@code -Dpenstock.seeds=200} runs more seeds.
 */
@Tag("slow")
class RowValuesIT {
    private static final Logger LOG = LoggerFactory.getLogger(RowValuesIT.class);
    private static final int USUAL_SEEDS = 24;

    /** A trial spends most of its time waiting for its source. */
    private static final int TRIALS_AT_ONCE = 8;

    @Test
    void shouldGiveEachReaderItsChangesWithTheValuesOfTheirCommits() throws Exception {
        long[] seeds = Seed.draw(USUAL_SEEDS).toArray();
        Findings findings = new Findings();

        try (InProcessCluster cluster = InProcessCluster.own(1, TestPostgres.started(), new Schema.Notes());
                ExecutorService threads = Executors.newFixedThreadPool(TRIALS_AT_ONCE)) {
            cluster.client().sources().pause(cluster.stream());
            int version = Integer.parseInt(cluster.postgres()
                    .query("select current_setting('server_version_num')::int / 10000")
                    .getFirst());
            String consumerKey =
                    cluster.client().createKey("consumer", List.of("consume")).token();
            for (long seed : seeds) {
                threads.execute(() -> play(cluster, consumerKey, seed, version, findings));
            }
        }

        LOG.info("{} seeds have reached {}", seeds.length, findings.totals());
        assertThat(findings.report()).withFailMessage(findings::report).isEmpty();
        if (seeds.length >= USUAL_SEEDS) {
            requireMinimumCounts(findings, seeds.length);
        }
    }

    private static void play(
            TestCluster cluster, String consumerKey, long seed, int postgresVersion, Findings findings) {
        String name = "seed" + Long.toUnsignedString(seed);
        try (Trial trial = new Trial(cluster, consumerKey, name, Story.draw(seed, postgresVersion), findings)) {
            trial.run();
        } catch (Exception | AssertionError e) {
            LOG.warn("The trial of the seed {} has failed", seed, e);
            String kind = "the trial ends with " + e.getClass().getSimpleName();
            findings.add(new Violation(seed, Violation.Law.STORY, kind, "  found:  " + e.getMessage()));
        }
    }

    /**
     * Without these, Penstock would pass if it refused each reader, made a dead letter of each change, or read no large value. They are far
     * below the averages, because any seeds must reach them.
     */
    private static void requireMinimumCounts(Findings findings, int seeds) {
        requireAtLeast(findings, Count.CREATED_READERS, Math.max(2 * seeds, findings.total(Count.REFUSED_READERS)));
        requireAtLeast(findings, Count.DELIVERED_CHANGES, Math.max(20 * seeds, 2 * findings.total(Count.DEAD_LETTERS)));
        requireAtLeast(findings, Count.WHOLE_CHANGES, 3 * seeds);
        requireAtLeast(findings, Count.UNSENT_VALUES_PRESENT, findings.total(Count.UNSENT_VALUES) / 5);
        requireAtLeast(
                findings, Count.LASTING_VALUES_PRESENT, Math.max(seeds, findings.total(Count.LASTING_VALUES) * 4 / 5));
        requireAtLeast(findings, Count.EVENTS_WITHOUT_SECRET, seeds);
        requireAtLeast(findings, Count.COMPARED_ROWS, seeds / 2);
        requireAtLeast(findings, Count.CHANGES_BEFORE_TOKENS, seeds);
        requireAtLeast(findings, Count.EVENTS_OF_TOKENS, seeds);
        requireAtLeast(findings, Count.EVENTS_WITHOUT_CONTEXT, seeds);
        requireAtLeast(findings, Count.BACKFILLED_ROWS, seeds / 4);
        requireAtLeast(findings, Count.ENTERED_ROWS, seeds / 50);
        requireAtLeast(findings, Count.UNDECIDED_LETTERS, seeds / 50);
        // Few readers are cured, so only a long run is sure to have some.
        requireAtLeast(findings, Count.CURED_READERS, seeds / 50);
    }

    private static void requireAtLeast(Findings findings, Count what, int minimum) {
        assertThat(findings.total(what))
                .as("%s of the seeds from %d on, which have reached %s", what, Seed.VALUE, findings.totals())
                .isGreaterThanOrEqualTo(minimum);
    }
}
