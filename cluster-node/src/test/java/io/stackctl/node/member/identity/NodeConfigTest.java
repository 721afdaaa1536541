package io.stackctl.node.member.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.member.identity.NodeConfig.Parsed;
import io.stackctl.node.metrics.MetricsAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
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

    @Test
    void settingsThatWorkAreNotRefusedAsSecrets() {
        var plain = parse("--docker-host", "tcp://127.0.0.1:2375");
        assertThat(parse("--docker-host", "tcp://user:unused@127.0.0.1:2375")).isEqualTo(plain);
        assertThat(parse("--docker-host=tcp://user:unused@127.0.0.1:2375")).isEqualTo(plain);
        assertThat(parse("--data-dir", "/srv/ghs_production_cluster_data")).isInstanceOf(Parsed.Valid.class);
    }

    @Test
    void aSecretInAnySettingIsRefusedWithoutBeingRepeated() {
        var marker = "Zq7Marker0Xw9Kd3Vb5Tn8Lp";
        var results = new ArrayList<NodeConfig.Parsed>();
        for (var secret : List.of(
                "SWMKEY-1-" + marker, "ssh://user:" + marker + "@host", "-----BEGIN PRIVATE KEY-----\n" + marker)) {
            assertThat(NodeConfig.parse(new String[0], Map.of("CREDENTIALS_DIRECTORY", secret)))
                    .isEqualTo(parse());
            Pattern.compile("--[a-z-]+").matcher(NodeConfig.USAGE).results().forEach(option -> {
                results.add(NodeConfig.parse(new String[] {option.group(), secret}, Map.of()));
                results.add(NodeConfig.parse(new String[] {option.group() + "=" + secret}, Map.of()));
            });
        }
        assertThat(results).hasOnlyElementsOfType(NodeConfig.Parsed.Invalid.class);
        assertThat(results.toString()).doesNotContain(marker);
    }
}
