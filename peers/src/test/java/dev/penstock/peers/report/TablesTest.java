package dev.penstock.peers.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("peers")
class TablesTest {

    @Test
    void shouldGiveRatiosAboveOneWherePenstockIsBetter(@TempDir Path ours, @TempDir Path theirs) throws IOException {
        Results penstock = new Results("penstock", ours);
        penstock.put(Figure.RATE.of(Work.BY_10), 10_000);
        penstock.put(Figure.DELAY.of(Load.ORDINARY), 10);
        penstock.put(Figure.UNTIL_HALF, "not within 90");
        Results kafka = new Results("kafka", theirs);
        kafka.put(Figure.RATE.of(Work.BY_10), 20_000);
        kafka.put(Figure.DELAY.of(Load.ORDINARY), 40);
        penstock.put(Figure.RATE.of(Work.BY_10), 30_000);
        kafka.put(Figure.RATE.of(Work.BY_10), 15_000);
        kafka.put(Figure.FAILOVER_GAP, 9);
        kafka.remark("two\nlines");

        String markdown = new Tables(List.of(penstock.read(), kafka.read())).markdown();

        assertThat(markdown).isEqualTo("""
                | At 200 rows/s | penstock | kafka |
                | --- | ---: | ---: |
                | delay, median, ms | 10.0 | 40.0 (4.00) |

                | Work | penstock | kafka |
                | --- | ---: | ---: |
                | 16 consumers, 10 at a time, messages/s | 20,000 | 17,500 (1.25; 0.50 to 2.00) |
                | Longest gap after SIGKILL of the leader, s | - | 9.0 |

                | After a restart of all nodes | penstock |
                | --- | ---: |
                | from ready until half of the warm rate, s | not within 90 |

                A ratio in brackets says how many times better `penstock` is, with the range of the rounds. Below 1 the peer is better.

                - `kafka`: two lines
                """);
    }

    @Test
    void shouldSayBesideEachRatioWhichSystemWasNotWarm(@TempDir Path ours, @TempDir Path theirs) throws IOException {
        Results penstock = new Results("penstock", ours);
        penstock.put(Figure.NOT_WARM, "production");
        penstock.put(Figure.DELAY.of(Load.ORDINARY), 10);
        penstock.put(Figure.FAILOVER_END, 4);
        Results kafka = new Results("kafka", theirs);
        kafka.put(Figure.DELAY.of(Load.ORDINARY), 40);
        kafka.put(Figure.FAILOVER_END, 12);

        String markdown = new Tables(List.of(penstock.read(), kafka.read())).markdown();

        assertThat(markdown).contains("40.0 (4.00; **penstock not warm**)", "12.0 (3.00; **penstock not warm**)");
    }
}
