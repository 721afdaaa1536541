package io.stackctl.node.member.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.member.identity.NodeConfig.Parsed;
import io.stackctl.node.metrics.MetricsAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeConfigTest {
    private static Parsed parse(String... arguments) {
        return NodeConfig.parse(arguments, Map.of());
    }

    @Test
    void metricsAreServedOnlyWhereTheyAreRequested() {
        assertThat(parse())
                .isInstanceOfSatisfying(
                        Parsed.Valid.class,
                        valid -> assertThat(valid.config().metrics()).isEmpty());
        assertThat(parse("--metrics-addr", "9323"))
                .isInstanceOfSatisfying(
                        Parsed.Valid.class,
                        valid -> assertThat(valid.config().metrics()).contains(new MetricsAddress("127.0.0.1", 9323)));
    }

    @Test
    void whatIsNoAddressIsRefusedWithWhatIsOne() {
        assertThat(parse("--metrics-addr=http://localhost"))
                .isEqualTo(new Parsed.Invalid("--metrics-addr takes PORT or HOST:PORT, not http://localhost"));
    }
}
