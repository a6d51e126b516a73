package dev.penstock.raft.skip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.skip.SkipAgreement.Decision;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SkipAgreementTest {

    private static final EntryId ENTRY = new EntryId(3, 70);
    private static final SkipReport TOLD = new SkipReport(Set.of(ENTRY), Set.of(), -1);
    private static final SkipReport NOT_REPORTED = new SkipReport(Set.of(), Set.of(), 69);

    private final SkipAgreement agreement = new SkipAgreement("n1", Set.of("n1", "n2", "n3"));

    private Decision decide(boolean wanted, Map<String, SkipReport> reports) {
        return agreement.decide(ENTRY, wanted, reports);
    }

    @Test
    void shouldSkipWhatAMajorityWasAskedToSkip() {
        assertThat(decide(true, Map.of("n2", TOLD))).isEqualTo(new Decision.Skip());
        assertThat(decide(true, Map.of("n2", TOLD, "n3", NOT_REPORTED))).isEqualTo(new Decision.Skip());
        // The third was not asked, and follows.
        assertThat(decide(false, Map.of("n2", TOLD, "n3", TOLD))).isEqualTo(new Decision.Skip());
    }

    @Test
    void shouldWaitForAMajorityAndNameTheMissing() {
        assertThat(decide(true, Map.of("n2", NOT_REPORTED)))
                .isInstanceOfSatisfying(
                        Decision.Wait.class,
                        wait -> assertThat(wait.why()).contains("node n1 was told", "one of n2, n3"));
        // Another entry of the same index was never committed.
        SkipReport other = new SkipReport(Set.of(new EntryId(2, 70)), Set.of(), -1);
        assertThat(decide(true, Map.of("n2", other))).isInstanceOf(Decision.Wait.class);
        // While another node may skip it, this one must not apply it.
        assertThat(decide(false, Map.of("n2", TOLD))).isInstanceOf(Decision.Wait.class);
    }

    @Test
    void shouldFollowANodeThatHasSkippedIt() {
        SkipReport skipped = new SkipReport(Set.of(), Set.of(ENTRY), 5_000);

        assertThat(decide(false, Map.of("n3", skipped))).isEqualTo(new Decision.Skip());
    }

    @Test
    void shouldTryAgainWhereNobodyGotAReply() {
        assertThat(decide(false, Map.of())).isEqualTo(new Decision.Apply());
        assertThat(decide(false, Map.of("n2", NOT_REPORTED))).isEqualTo(new Decision.Apply());
    }

    @Test
    void shouldNotSkipWhatAnotherNodeHasApplied() {
        SkipReport applied = new SkipReport(Set.of(), Set.of(), 70);

        assertThat(decide(true, Map.of("n2", TOLD, "n3", applied)))
                .isInstanceOfSatisfying(
                        Decision.Refuse.class,
                        refuse -> assertThat(refuse.message()).contains("node n3 has applied it"));
    }
}
