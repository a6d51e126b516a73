package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.status.SourceProgress;
import dev.penstock.broker.features.health.LeaderAlerts;
import dev.penstock.broker.features.health.SourceLine;
import dev.penstock.broker.features.health.StatusLines;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.raft.StateMark;
import dev.penstock.raft.start.PeerReport;
import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.model.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** During an upgrade nodes of two versions tell each other who they are and what they hold: in the released lines. */
class ReleasedTextsTest {

    private static final PeerReport REPORT = new PeerReport(
            PeerReport.State.FORMED,
            "shop",
            "n1",
            new UUID(1, 2),
            Map.of("n1", new UUID(1, 2), "n2", new UUID(3, 4)),
            new UUID(5, 6));
    private static final List<StateMark> MARKS =
            List.of(new StateMark(7, -2, Map.of(1, 17L, 2, -17L)), new StateMark(9, 3, Map.of()));

    static List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.addAll(text(KeyValueLines.encode(REPORT)));
        lines.addAll(text(KeyValueLines.encodeMarks(MARKS)));
        return lines;
    }

    private static List<String> text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void shouldWriteAndReadWhatTheReleaseDoes() {
        GoldenFile.check("peer-texts-0ae78f2.txt", lines());

        assertThat(KeyValueLines.report(KeyValueLines.encode(REPORT))).isEqualTo(REPORT);
        assertThat(KeyValueLines.marks(KeyValueLines.encodeMarks(MARKS))).isEqualTo(MARKS);
    }

    @Test
    void shouldWriteAndReadTheReleasedStatusOfASource() {
        String released = "streaming|table_not_covered|0/1F0|0/200|4096|2|public.a%7Cb,x.%22T+1%22|no | or comma";
        SourceProgress line = new SourceProgress(
                "streaming",
                "table_not_covered",
                "0/1F0",
                "0/200",
                4_096,
                2,
                List.of("public.a|b", "x.\"T 1\""),
                Failure.foreign("no | or comma"));

        assertThat(SourceLine.encode(line)).isEqualTo(released);
        assertThat(SourceLine.decode(released, Failure::foreign)).isEqualTo(line);
    }

    @Test
    void shouldReadTheReleasedStatusAndAlertsOfALeaderAndWriteThemUnchanged() throws IOException {
        Map<String, String> released =
                KeyValueLines.decode(Files.readAllBytes(Path.of("src/test/resources/golden/status-8da2b9e5.txt")));

        Map<String, String> written = new HashMap<>(StatusLines.write(StatusLines.read(released)));
        LeaderAlerts.read(released, 0).orElseThrow().write(written, 0);

        assertThat(written).containsAllEntriesOf(released);
    }

    @Test
    void shouldLeaveAloneLinesOfALaterVersion() {
        String more = "later=1\n";
        byte[] report = (new String(KeyValueLines.encode(REPORT), StandardCharsets.UTF_8) + more)
                .getBytes(StandardCharsets.UTF_8);
        byte[] marks = (new String(KeyValueLines.encodeMarks(MARKS), StandardCharsets.UTF_8) + more)
                .getBytes(StandardCharsets.UTF_8);

        assertThat(KeyValueLines.report(report)).isEqualTo(REPORT);
        assertThat(KeyValueLines.marks(marks)).isEqualTo(MARKS);
    }
}
