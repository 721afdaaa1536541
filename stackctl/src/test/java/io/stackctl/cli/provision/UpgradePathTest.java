package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Node;
import io.stackctl.fixtures.NodeBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which clusters {@code cluster upgrade} accepts. */
class UpgradePathTest {
    private static Node node(String name, int format) {
        return NodeBuilder.withLogFormat(NodeBuilder.node(name, 1, Instant.EPOCH), format);
    }

    @Test
    void anOlderNodeAmongSeveralIsNamed() {
        assertThatThrownBy(() -> UpgradePath.check(List.of(node("a", 14), node("b", 13))))
                .hasMessageContainingAll("older than 2.0.0: b (b)", "Nothing was changed", "bc34167", "node demote");
    }

    @Test
    void aSingleNodeOfAnyReleaseAndAnInterruptedUpgradePass() {
        assertThatCode(() -> UpgradePath.check(List.of(node("a", 1)))).doesNotThrowAnyException();
        assertThatCode(() -> UpgradePath.check(List.of(node("a", 14), node("b", 15))))
                .doesNotThrowAnyException();
    }
}
