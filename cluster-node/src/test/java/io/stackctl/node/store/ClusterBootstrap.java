package io.stackctl.node.store;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.trust.Authority;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Initializes the clusters for these tests. */
final class ClusterBootstrap {
    static final int TASK_HISTORY = 5;

    private ClusterBootstrap() {}

    static InitializeCluster by(Peer founder) {
        return new InitializeCluster(
                new RequestId("found"),
                new ClusterId("c1"),
                founder.node(),
                founder.incarnation(),
                "host",
                "127.0.0.1",
                Node.Availability.ACTIVE,
                List.of(Subnet.parse("10.20.0.0/16").orElseThrow()),
                24,
                TASK_HISTORY,
                Duration.ofSeconds(5),
                Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE),
                Optional.empty(),
                ClusterSettings.DATA_PATH_PORT,
                ClusterSettings.DATA_PATH_RANGE,
                0);
    }

    /** Returns the changes that create a cluster with all these managers in its first revision. */
    static List<Change> by(List<Peer> managers) {
        var changes = new ArrayList<>(changes(managers.getFirst()));
        managers.stream()
                .skip(1)
                .flatMap(manager -> changes(manager).stream())
                .filter(change -> change instanceof Change.PutNode)
                .forEach(changes::add);
        return changes;
    }

    private static List<Change> changes(Peer founder) {
        var planned = HazardGate.decide(
                by(founder),
                ClusterState.EMPTY,
                new Request.Context(Instant.now(), new RandomIds()),
                _ -> Optional.empty());
        return switch (planned) {
            case Request.Planned.Accepted<Boolean>(var changes, var _) -> changes;
            case Request.Planned.Refused<Boolean>(var refusal) -> throw new AssertionError(refusal);
        };
    }
}
