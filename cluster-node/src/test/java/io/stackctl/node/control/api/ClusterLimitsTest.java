package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.JoinNode;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.plan.Consent;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterLimitsTest {
    private static final ClusterState FULL = new LargeCluster(NodeLimits.MAX_NODES, 0, 0, 0, 0).state();

    private static List<ServiceSpec> global(int services) {
        return IntStream.range(0, services)
                .mapToObj(number -> NewService.of("s" + number, "app:1").withMode(new Mode.Global()))
                .toList();
    }

    @Test
    void aGlobalServiceCountsOneReplicaPerNode() {
        assertThatCode(() -> RequestLimits.check(global(60), FULL)).doesNotThrowAnyException();
        assertThatThrownBy(() -> RequestLimits.check(global(61), FULL))
                .hasMessageContaining("the cluster would have 152500 replicas: the limit is 150000");
    }

    @Test
    void aFullClusterRefusesAnotherNode() {
        var join = new JoinNode(
                new RequestId("join"),
                new NodeId("new"),
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                "new",
                "192.0.2.1:2377",
                0,
                "",
                Consent.NONE);

        assertThat(join.plan(FULL, new Request.Context(Instant.EPOCH, new RandomIds())))
                .isInstanceOfSatisfying(
                        Request.Planned.Refused.class,
                        refused -> assertThat(refused.refusal().message())
                                .contains("limit of 2500 nodes", "stackctl node rm"));

        var context = new Request.Context(Instant.EPOCH, new RandomIds());
        Node worker = FULL.nodes().values().findFirst().orElseThrow().with(Node.Role.WORKER, Instant.EPOCH);
        var removal = (Request.Planned.Accepted<String>)
                new NodeRequests.Remove(new RequestId("rm"), worker.id().value(), true)
                        .plan(FULL.with(new Change.PutNode(worker)), context);
        assertThat(join.plan(FULL.with(removal.changes()), context)).isInstanceOf(Request.Planned.Accepted.class);
    }

    @Test
    void removingAVolumeMakesRoomAtTheLimit() {
        NodeId node = FULL.nodes().keys().findFirst().orElseThrow();
        ClusterState full = FULL.with(new Change.PutSettings(FULL.settings().withFormat(Feature.MINIMUM_FORMAT)))
                .with(IntStream.range(0, Limits.VOLUMES)
                        .<Change>mapToObj(number -> new Change.PutVolume(
                                LocalVolume.named("v" + number).with(node, LocalVolume.Copy.CURRENT)))
                        .toList());
        assertThat(VolumeOperations.beginImport(full, "new", node, "import", Instant.EPOCH))
                .asString()
                .contains("stackctl volume rm");

        var removal = (Outcome.Accepted) VolumeOperations.remove(full, "v0", node, false);

        assertThat(VolumeOperations.beginImport(full.with(removal.changes()), "new", node, "import", Instant.EPOCH))
                .isInstanceOf(Outcome.Accepted.class);
    }
}
