package io.stackctl.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetricsAddressTest {
    private static String read(String text) {
        return MetricsAddress.parse(text).map(MetricsAddress::toString).orElse("refused");
    }

    @Test
    void withoutAHostItIsThisHostAlone() {
        assertThat(read("9323")).isEqualTo("127.0.0.1:9323");
        assertThat(read(":9323")).isEqualTo("127.0.0.1:9323");
    }

    @Test
    void aHostIsTakenAsItIsNamed() {
        assertThat(read("0.0.0.0:9323")).isEqualTo("0.0.0.0:9323");
        assertThat(read("m1.example.com:9323")).isEqualTo("m1.example.com:9323");
        assertThat(read("[::1]:9323")).isEqualTo("[::1]:9323");
    }

    @Test
    void whatNamesNoPortIsRefused() {
        assertThat(read("")).isEqualTo("refused");
        assertThat(read("localhost")).isEqualTo("refused");
        assertThat(read("127.0.0.1:0")).isEqualTo("refused");
        assertThat(read("127.0.0.1:65536")).isEqualTo("refused");
        assertThat(read("::1:9323")).isEqualTo("refused");
        assertThat(read("http://localhost:9323")).isEqualTo("refused");
    }
}
