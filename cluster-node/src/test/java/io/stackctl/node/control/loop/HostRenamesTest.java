package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.Constraint;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostRenamesTest {
    private static final NodeId NODE = LargeCluster.nodeId(0);

    private final ClusterState state = new LargeCluster(1, 1, 3, 1, 0)
            .state()
            .with(List.of(pinned(0, "db", NODE.value()), pinned(1, "cache", "elsewhere")));

    @Test
    void aRenameNamesTheServicesThatLoseTheNode() {
        assertThat(HostRenames.notice(state, NODE, named("db1")).orElseThrow())
                .contains("renamed from " + NODE.value() + " to db1", "placement constraints of db;")
                .doesNotContain("cache", "service2");
    }

    @Test
    void anUnchangedNameOrAnUnknownNodeIsNotReported() {
        assertThat(HostRenames.notice(state, NODE, named(NODE.value()))).isEmpty();
        assertThat(HostRenames.notice(state, new NodeId("unknown"), named("db1")))
                .isEmpty();
    }

    @Test
    void aNewNameThatExcludesNoServiceIsNotReported() {
        ClusterState unconstrained = new LargeCluster(1, 1, 1, 1, 0).state();

        assertThat(HostRenames.notice(unconstrained, NODE, named("db1"))).isEmpty();
    }

    private static Node.Description named(String hostname) {
        return NodeBuilder.node(hostname, 1L << 30, Instant.EPOCH).description();
    }

    private static Change pinned(int service, String name, String hostname) {
        return new Change.PutSpec(
                new SpecKey(LargeCluster.serviceId(service), SpecVersion.FIRST),
                SpecBuilder.service(name)
                        .constraint(new Constraint("node.hostname", Constraint.Operator.EQUAL, hostname))
                        .build());
    }
}
