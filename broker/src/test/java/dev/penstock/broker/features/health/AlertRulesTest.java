package dev.penstock.broker.features.health;

import static dev.penstock.base.status.Statuses.GIB;
import static dev.penstock.base.status.Statuses.NOW_MILLIS;
import static dev.penstock.base.status.Statuses.candidate;
import static dev.penstock.base.status.Statuses.follower;
import static dev.penstock.base.status.Statuses.leader;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.status.SourceMeasures;
import dev.penstock.base.status.Statuses;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.destinations.copies.Copies;
import dev.penstock.broker.features.groups.GroupRules;
import dev.penstock.broker.features.verification.CopyWork;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlertRulesTest {

    private static final AlertList NONE = new AlertList("n1", List.of());

    @Test
    void shouldFindNothingInAHealthyCluster() {
        assertThat(Statuses.THREE).allSatisfy(node -> {
            assertThat(new Scene().from(node).found()).isEmpty();
            assertThat(AlertRules.isInStep(new Scene().view(), NONE, node)).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource(value = AlertCode.class, mode = EnumSource.Mode.EXCLUDE, names = "NO_MAJORITY")
    void shouldRaiseExactlyOneAlertForOneFault(AlertCode code) {
        assertThat(Scenes.of(code).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo(code);
            assertThat(finding.summary().whole()).matches("[A-Z].*[^.]\\.");
            assertThat(finding.fix()).matches("[A-Z][^`]*(`[^`]+`[^`]*)*\\.");
        });
    }

    @Test
    void shouldSayHowPeersDiffersAndHowToRemoveAMemberThatItLacks() {
        assertThat(Scenes.third(follower().peers("n1", "n3")).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).contains("`penstock cluster remove-node n2`"));
        assertThat(Scenes.third(follower().moved("n2")).findings())
                .extracting(found -> found.summary().whole())
                .containsExactly("The configuration of n3 has an old address of n2.");
    }

    @Test
    void shouldWarnWhileTheRowsOfAFailedBackfillAreMissing() {
        assertThat(Scenes.of(AlertCode.BACKFILL_FAILED).findings())
                .extracting(finding -> finding.code().severity())
                .containsExactly(Severity.WARNING);
    }

    @Test
    void shouldOfferACheckOfTheSourceThatNeedsNoConfigurationFile() {
        assertThat(Scenes.of(AlertCode.SOURCE_RETRYING).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).contains("`penstock sources check shop`"));
    }

    @Test
    void shouldNameAnUnfitNodeWithTheCauseAndTheNodesThatCan() {
        assertThat(Scenes.of(AlertCode.NODE_WITHOUT_SOURCE).findings())
                .extracting(finding -> finding.summary().whole())
                .containsExactly(
                        "Node n3 could not read source shop as the leader: its cause (quoted). It works on n1, n2.");
    }

    @Test
    void shouldBlameNoNodeIfAllFailAlikeAndSaySo() {
        Scene down = withoutShop(leader().source("shop", "retrying", "unreachable"));

        assertThat(down.found()).containsExactly("source_retrying shop");
        assertThat(down.findings().get(0).summary().safe()).contains("It fails on all nodes that answer (n1, n2, n3)");
        assertThat(Scenes.of(AlertCode.SOURCE_RETRYING)
                        .findings()
                        .get(0)
                        .summary()
                        .safe())
                .doesNotContain("all nodes");
    }

    @Test
    void shouldWarnWhileAStreamGoesOnThatNoNodeCouldOpenAgain() {
        assertThat(withoutShop(leader()).found())
                .containsExactly("node_without_source n1", "node_without_source n2", "node_without_source n3");
    }

    private static Scene withoutShop(Statuses leader) {
        return new Scene()
                .with("n1", leader.failing(Worker.Kind.SOURCE, "shop"))
                .with("n2", follower().failing(Worker.Kind.SOURCE, "shop"))
                .with("n3", follower().failing(Worker.Kind.SOURCE, "shop"));
    }

    @Test
    void shouldNameAnAuthorityThatEndsBeforeTheCertificate() {
        Scene scene = new Scene().with("n3", follower().raftAuthorityEndsIn("CN=Issuing", Duration.ofDays(2)));

        assertThat(scene.found()).containsExactly("certificate_expiring n3");
        assertThat(scene.findings().get(0).summary().whole())
                .startsWith("The authority CN=Issuing of the certificate in raft.tls of node n3 expires at");
    }

    @Test
    void shouldSayHowMuchAFullDiskHasAndHowMuchItNeeds() {
        assertThat(Scenes.of(AlertCode.DISK_FULL).findings())
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.summary().whole()).contains("512.0 MiB are free, and it needs 1.1 GiB"));
    }

    @Test
    void shouldNotClaimThatTheClusterHasNoLeaderOnANodeThatIsCutOff() {
        Scene alone = Scenes.of(AlertCode.NO_MAJORITY);

        assertThat(alone.found()).containsExactly("no_majority n1", "node_unreachable n2", "node_unreachable n3");
        assertThat(alone.findings()).noneMatch(finding -> finding.fix().contains("recover"));
    }

    @Test
    void shouldNotBelieveALeaderThatNoMajorityAnswers() {
        Scene deposed = new Scene().with("n1", leader().silent("n2", "n3")).without("n2", "n3");

        assertThat(deposed.view().leader()).isEmpty();
        assertThat(deposed.found()).contains("no_majority n1");
    }

    @Test
    void shouldBelieveTheLeaderOfTheHighestTerm() {
        Scene scene = new Scene()
                .with("n2", leader().under("n2", 4))
                .with("n3", follower().under("n2", 4));

        assertThat(scene.view().leader()).contains("n2");
        assertThat(scene.found()).containsExactly("node_cut_off n1");
    }

    @Test
    void shouldLearnOfTheLeaderFromItsFollower() {
        Scene scene = new Scene().from("n3").with("n3", candidate()).without("n1");

        assertThat(scene.found()).containsExactly("node_unreachable n1");
    }

    @Test
    void shouldNameANodeThatIsCutOffOneWayOrFromOneNode() {
        assertThat(new Scene().with("n1", leader().silent("n3")).found()).containsExactly("node_cut_off n3");
        assertThat(Scenes.third(follower().unreachable("n2")).found()).containsExactly("node_cut_off n3");
        assertThat(Scenes.third(follower().noMember()).found()).containsExactly("node_cut_off n3");
    }

    @Test
    void shouldNotBlameTheOthersForANodeThatIsDown() {
        Scene scene = new Scene()
                .with("n1", leader().silent("n3"))
                .with("n2", follower().unreachable("n3"))
                .without("n3");

        assertThat(scene.found()).containsExactly("node_unreachable n3");
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE_UNREACHABLE", "NODE_CUT_OFF", "NODE_BEHIND", "DISK_STALLED"})
    void shouldNotCountAFaultyNodeAsInStep(AlertCode code) {
        ClusterView view = Scenes.of(code).view();

        assertThat(Statuses.THREE)
                .filteredOn(node -> AlertRules.isInStep(view, NONE, node))
                .containsExactly("n1", "n2");
    }

    @Test
    void shouldBlameTheOneClockThatDiffersAlsoIfItIsTheLeaders() {
        long behind = NOW_MILLIS - 60_000;
        Scene scene = new Scene()
                .with("n2", follower().clock(behind))
                .with("n3", follower().clock(behind));

        assertThat(scene.found()).containsExactly("clock_differs n1");
    }

    @Test
    void shouldNotWarnOfWhatIsUsual() {
        assertThat(Scenes.third(follower().applied(100)).found())
                .as("a small lag")
                .isEmpty();
        assertThat(Scenes.third(follower().free(10 * GIB)).found())
                .as("a tenth of a large disk")
                .isEmpty();
        assertThat(Scenes.third(follower().raftCertificateEndsIn(Duration.ofDays(31)))
                        .found())
                .isEmpty();

        assertThat(Scenes.measured(GIB, new SourceMeasures(GIB, 2 * GIB, 0, 0)).found())
                .as("a burst")
                .isEmpty();
    }

    @Test
    void shouldNameAFillThatBeginsAgainUntilItGetsFurther() {
        WorkWait wait = WorkWait.begun(CopyWork.of(Copies.filling(), 0).orElseThrow());
        for (int second = 0; second < 150; second++) {
            wait = wait.next(CopyWork.of(Copies.filling(), second % 20).orElseThrow(), 1_000);
        }

        assertThat(WorkRules.addedTo(List.of(), List.of(wait), StateSurvey.EMPTY))
                .singleElement()
                .satisfies(finding -> assertThat(finding.summary().whole())
                        .endsWith("no further with the existing rows for 2 minutes."));
        assertThat(wait.next(CopyWork.of(Copies.filling(), 20).orElseThrow(), 1_000)
                        .heldMillis())
                .isZero();
    }

    @Test
    void shouldKeepTheWarningOfWaitingWorkBesideItsKnownCause() {
        Scene scene = Scenes.of(AlertCode.SOURCE_RETRYING).holding(Worker.Kind.SOURCE, "shop");

        assertThat(scene.found()).containsExactly("source_retrying shop", "source_lagging shop");
        assertThat(scene.findings().get(1).fix()).startsWith("See `source_retrying`");
    }

    @Test
    void shouldSayHowManyMessagesWereLostForAWeek() {
        long weekAgo = NOW_MILLIS - GroupRules.LOSS_SHOWN_MILLIS;
        Scene scene = new Scene().groups(List.of(Scenes.lost("new", weekAgo + 1), Scenes.lost("old", weekAgo)));

        assertThat(scene.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.summary().whole())
                    .isEqualTo("Retention has deleted up to 291,222 messages that group new had not acknowledged.");
            assertThat(finding.beganWallMillis()).isEqualTo(weekAgo + 1);
        });
    }

    @Test
    void shouldCountTheGroupsBeyondTheLimit() {
        Scene scene = new Scene()
                .groups(IntStream.range(0, 1_000)
                        .mapToObj(i -> Scenes.lost("g" + i, NOW_MILLIS))
                        .toList());

        assertThat(scene.findings())
                .hasSize(51)
                .last()
                .extracting(found -> found.summary().whole())
                .isEqualTo("This alert applies to 950 more groups.");
    }

    @Test
    void shouldAdviseAResyncFirstOnlyIfASinkKeepsACopy() {
        Scene stopped = Scenes.of(AlertCode.SOURCE_STOPPED);

        assertThat(stopped.findings().get(0).fix())
                .startsWith("Fix the cause, then run `penstock sources accept-gap shop --yes`");
        assertThat(stopped.state(StateSurvey.EMPTY.withCopies(Set.of("shop")))
                        .findings()
                        .get(0)
                        .fix())
                .startsWith("Fix the cause, then run `penstock sources resync shop --yes`");
    }

    @Test
    void shouldAdviseAFailedBackfillForItsOwnGroup() {
        assertThat(Scenes.of(AlertCode.BACKFILL_FAILED).findings().get(0).fix())
                .contains("`penstock backfill start public.a --source shop --group search`");
    }

    @Test
    void shouldKeepTheNameOfATableOneArgumentOfAFix() {
        assertThat(Scenes.uncovered("public.\"it's; $x\"").findings().get(0).fix())
                .contains("`penstock backfill start 'public.\"it'\\''s; $x\"' --source shop --group NAME`");
        assertThat(Scenes.uncovered("public.\"a`b\"").findings().get(0).fix())
                .contains("`penstock backfill start TABLE --source shop --group NAME`");
    }
}
