package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.HostConfig;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.view.NetworkAssignment;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host joins or restores a cluster while its engine still runs containers from its previous node identity. */
@Tag("e2e")
class FormerNodeTest {
    private static final NodeId FORMER = new NodeId("node-1");
    private static final NodeId NOW = new NodeId("node-2");

    @Test
    void aClientThatUsesTheNetworkOfTheFormerNodeIsNamedWithTheRemedy() throws RuntimeFailure {
        try (var engine = TestEngine.start(EngineOptions.plain());
                var former = runtime(engine, FORMER);
                var now = runtime(engine, NOW)) {
            former.ensureNetwork(front("10.117.1.0/24"));
            var client = engine.client();
            var left = client.createContainerCmd(TestImages.IDLE)
                    .withHostConfig(HostConfig.newHostConfig().withNetworkMode("front"))
                    .exec()
                    .getId();
            client.startContainerCmd(left).exec();

            assertThatThrownBy(() -> now.ensureNetwork(front("10.117.2.0/24")))
                    .hasMessageContaining("docker rm -f $(docker ps -aq --filter label=io.stackctl.node=node-1)");

            client.removeContainerCmd(left).withForce(true).exec();
            now.ensureNetwork(front("10.117.2.0/24"));
            assertThat(now.networks()).containsExactly("front");
            assertThat(former.networks()).isEmpty();
        }
    }

    private static DockerRuntime runtime(TestEngine engine, NodeId node) {
        return new DockerRuntime(URI.create(engine.host()), new Owner(new ClusterId("cluster-1"), node));
    }

    private static NetworkAssignment front(String subnet) {
        var nodeState =
                NodeStateBuilder.nodeState(NOW, 1).network("front", subnet).build();
        return nodeState.networks().firstEntry().getValue();
    }
}
