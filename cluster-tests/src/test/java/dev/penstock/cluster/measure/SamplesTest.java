package dev.penstock.cluster.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SamplesTest {

    @Test
    void shouldSummarizeUnsortedValues() {
        Samples samples = new Samples(DoubleStream.of(60, 10, 30, 20));

        assertThat(samples.median()).isEqualTo(25);
        assertThat(samples.spreadPercent()).isEqualTo(200);
        assertThat(new Samples(IntStream.range(0, 1000).asDoubleStream()).p99()).isEqualTo(990);
    }
}
