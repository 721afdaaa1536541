package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.NodeBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Version 1.5.0 does not announce its format with a vote, so its stored description counts. */
class DescribedManagersTest {
    private ClusterState state = ClusterState.EMPTY.with(
            List.of(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(12)), described("lost", 12)));
    private final OlderManagers rule = new OlderManagers(() -> state);

    @Test
    void aManagerThatALostOneHoldsAtAnOlderFormatMayVote() {
        state = state.with(described("b", 13));

        assertThat(rule.acceptsSupport("b.1", 0)).isTrue();
        assertThat(rule.acceptsSupport("lost.1", 0)).isFalse();
        assertThat(rule.acceptsSupport("unknown.1", 0)).isFalse();
    }

    @Test
    void afterARestartTheNewestDescriptionInTheLogCounts() {
        state = state.with(List.of(described("b", 12), described("downgraded", 13)));

        rule.logOpened(12, Stream.of(entry(2, "downgraded", 12), entry(1, "b", 13), entry(0, "b", 12)));

        assertThat(rule.acceptsSupport("b.1", 0)).isTrue();
        assertThat(rule.acceptsSupport("downgraded.1", 0)).isFalse();
    }

    @Test
    void theProblemEndsWhenTheManagerIsUpgraded() {
        assertThat(rule.acceptsSupport("lost.1", 0)).isFalse();
        assertThat(rule.problem()).isPresent();

        state = state.with(described("lost", 13));

        assertThat(rule.problem()).isEmpty();
    }

    private static Transaction entry(long basedOn, String node, int format) {
        return new Transaction(
                new Revision(basedOn), Instant.EPOCH, "", List.of(), List.of(described(node, format)), List.of());
    }

    private static Change described(String node, int format) {
        return new Change.PutNode(NodeBuilder.withLogFormat(NodeBuilder.node(node, 1, Instant.EPOCH), format));
    }
}
