package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MacOverridesTest {
    private static final Ipv4Address ADDRESS = Ipv4Address.parse("10.1.0.2").orElseThrow();
    private static final String MAC = "0e:00:00:00:00:01";
    private static final List<TaskInterface> OLD = List.of(new TaskInterface("old", ADDRESS, MAC));

    private final List<Map<Ipv4Address, String>> reported = new ArrayList<>();
    private final MacOverrides hardware = new MacOverrides(reported::add);

    private static DesiredNodeState with(String task) {
        return NodeStateBuilder.nodeState(new NodeId("node-1"), 1)
                .with(AssignmentBuilder.task(task).on("shop", "10.1.0.2"))
                .build();
    }

    @Test
    void framesGoToAnOldTaskOnlyWhileTheAddressIsItsOwn() {
        hardware.setInterfaces(List.of(), OLD);
        hardware.update(with("old"));
        assertThat(reported).containsExactly(Map.of(ADDRESS, MAC));
        hardware.update(with("new"));
        assertThat(reported.getLast()).isEmpty();
        hardware.setInterfaces(List.of(), OLD);
        assertThat(reported.getLast()).as("after a late report from the engine").isEmpty();
    }

    @Test
    void whatTheDaemonBeforeHasLeftStaysUntilTheEngineHasResponded() {
        hardware.update(with("old"));
        assertThat(reported).isEmpty();
    }
}
