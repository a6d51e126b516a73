package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.Alert;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.HttpReport;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Statuses;
import dev.penstock.base.status.Worker;
import dev.penstock.base.tls.CertificateEnd;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.storage.model.Failure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusLinesTest {

    private static Map<String, String> lines(String text) {
        return KeyValueLines.decode(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldReadWhatItWritesAndIgnoreLinesOfALaterVersion() {
        NodeStatus status = Statuses.leader()
                .fullIn(Duration.ofDays(2))
                .speed(new DiskSpeed(true, false, 4_000))
                .http(new HttpReport(
                        new CertificateEnd(17, "CN=a, O=b"), true, List.of("connections", "body_bytes"), 12))
                .raftCertificateEndsIn(Duration.ofDays(1))
                .silent("n2")
                .unreachable("n3")
                .failing(Worker.Kind.SOURCE, "shop")
                .failing(Worker.Kind.SINK, "a=b,c")
                .build();
        String text = new String(KeyValueLines.encode(StatusLines.write(status)), StandardCharsets.UTF_8);

        assertThat(StatusLines.read(lines(text + "later=1\n"))).isEqualTo(status);
    }

    @Test
    void shouldPassOnAlertsWithAnyTextAndTheirAge() {
        Alert alert = new Alert(
                "of_a_later_version",
                Severity.INFO,
                new Subject(Subject.Kind.GROUP, "g"),
                17,
                Failure.of("a,b=c\n|größer"),
                "`x`");
        AlertList list = new AlertList("n1", List.of(alert));
        Map<String, String> written = new LinkedHashMap<>();

        new LeaderAlerts(list, List.of(), 3, 1_000).write(written, 1_400);

        assertThat(LeaderAlerts.read(KeyValueLines.decode(KeyValueLines.encode(written)), 90_000))
                .contains(new LeaderAlerts(list, List.of(), 3, 89_600));
    }
}
