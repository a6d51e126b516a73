package dev.penstock.cluster.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.measure.Samples;
import java.io.StringReader;
import java.util.List;
import java.util.stream.DoubleStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class ReportTest {
    private final Report report = new Report("queue");

    private static Samples rounds(double... values) {
        return new Samples(DoubleStream.of(values));
    }

    @Test
    void shouldCompareMedians() {
        report.compare("send", Figure.beside("send", rounds(3_000, 1_000, 1_500), "peer", rounds(2_100, 1_900)));

        assertThat(report.members())
                .containsEntry("send_per_s", List.of(3_000L, 1_000L, 1_500L))
                .containsEntry("send_peer_per_s", List.of(2_100L, 1_900L))
                .containsEntry("send_ratio", 0.75);
        assertThat(report.table()).isEqualTo("""
                | queue | median (lowest to highest)   | beside | its median (lowest to highest) | ratio |
                | ---   | ---                          | ---    | ---                            | ---   |
                | send  | 1,500/s (1,000/s to 3,000/s) | peer   | 2,000/s (1,900/s to 2,100/s)   | 0.75  |
                """);
    }

    @Test
    void shouldDrawAllBarsToOneScale() throws Exception {
        report.add(Figure.beside("a < b & c", rounds(100), "peer", rounds(400)));

        Document plot = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(report.svg())));

        assertThat(plot.getDocumentElement().getTextContent()).contains("a < b & c", "100/s", "400/s");
        assertThat(widthOfBar(plot, 2)).isEqualTo(4 * widthOfBar(plot, 1)).isPositive();
    }

    private static double widthOfBar(Document plot, int number) {
        return Double.parseDouble(((Element) plot.getElementsByTagName("rect").item(number)).getAttribute("width"));
    }
}
