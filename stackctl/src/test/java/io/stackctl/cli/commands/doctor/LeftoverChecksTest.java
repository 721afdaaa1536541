package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.fixtures.NodeBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeftoverChecksTest {
    private static final Instant NOW = Instant.EPOCH.plus(Duration.ofDays(3));
    private static final Node ROOMY = NodeBuilder.node("roomy", 1, NOW);
    private static final Node FILLING = NodeBuilder.node("filling", 2, NOW)
            .withConditions(List.of(new NodeCondition(NodeCondition.Kind.DISK_LOW, Advice.of("low"), NOW)), NOW);

    @Test
    void onlyUnusedEarlierDataOnAFillingDiskIsNamedWithTheLargestFirst() {
        var volumes = List.of(
                volume("moved", FILLING, "old", 1, "db"),
                volume("data.replaced-1", FILLING, "untracked", 2),
                volume("mounted.replaced-1", FILLING, "current", 3, "db"),
                volume("unused", FILLING, "current", 4),
                volume("elsewhere", ROOMY, "old", 5));
        assertThat(LeftoverChecks.of(List.of(ROOMY, FILLING), volumes, NOW))
                .extracting(Finding::text)
                .containsExactly("node filling is low on disk space and keeps earlier data in "
                        + "data.replaced-1 (2MiB, last write 3 days ago), moved (1MiB, last write 3 days ago)");
        assertThat(LeftoverChecks.of(List.of(FILLING), List.of(), NOW)).isEmpty();
    }

    private static VolumeState volume(String name, Node node, String status, long mebibytes, String... services) {
        var details = new VolumeState.Details(
                "local", "", "", Map.of(), Map.of(), Optional.of(mebibytes << 20), Optional.of(Instant.EPOCH));
        var copy = new VolumeState.Copy(node.id().value(), "", status, true, Optional.of(details), false);
        return new VolumeState(name, "", List.of(services), List.of(copy), Optional.empty());
    }
}
