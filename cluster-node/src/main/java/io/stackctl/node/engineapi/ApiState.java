package io.stackctl.node.engineapi;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.mount.SocketMount;
import io.stackctl.node.engineapi.calls.DaemonState;
import io.stackctl.node.engineapi.swarm.LocalNode;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.identity.DaemonRefusals;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.socket.LocalServer;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the Docker Engine API with the daemon's cluster membership.
 *
 * @param ready released once the daemon has loaded its membership
 * @param locked the node's identity while the node is locked
 * @param problem why the node cannot take part in its cluster
 */
public record ApiState(
        CountDownLatch ready,
        Supplier<Optional<Membership>> membership,
        Supplier<Optional<NodeIdentity>> locked,
        Supplier<Optional<String>> problem)
        implements DaemonState {
    private static final Logger LOG = LoggerFactory.getLogger(ApiState.class);

    /**
     * Serves the API on a socket in the run directory. If the socket cannot be opened, the daemon runs without the API.
     */
    public Optional<EngineApi> serve(NodeConfig config, EventLoops loops, LocalServer server, BackupPauses pauses) {
        var socket = config.dockerSocket();
        try {
            var api = EngineApi.start(socket, loops, config.engine(), server, this, pauses);
            reconnectTasks(socket);
            return Optional.of(api);
        } catch (IOException e) {
            LOG.warn("the Docker Engine API is unavailable on this node: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static void reconnectTasks(Path socket) {
        try {
            new SocketMount(socket).resume();
        } catch (IOException e) {
            LOG.warn("running tasks cannot reach the Docker Engine API until they are replaced: {}", e.getMessage());
        }
    }

    @Override
    public LocalNode self() throws InterruptedException {
        ready.await();
        return membership
                .get()
                .map(ApiState::activeNode)
                .or(() -> locked.get().map(ApiState::locked))
                .orElseGet(() -> new LocalNode(
                        LocalNode.State.INACTIVE, "", "", false, problem.get().orElse(""), List.of()));
    }

    private static LocalNode activeNode(Membership member) {
        return new LocalNode(
                LocalNode.State.ACTIVE,
                member.identity().node().value(),
                member.address(),
                member.manager().isPresent(),
                member.problem().orElse(""),
                List.copyOf(member.managers().addresses()));
    }

    private static LocalNode locked(NodeIdentity identity) {
        return new LocalNode(
                LocalNode.State.LOCKED,
                identity.node().value(),
                identity.address().toString(),
                true,
                "",
                List.of());
    }

    @Override
    public Optional<ClusterState> awaitAfter(Revision seen, Duration timeout) throws InterruptedException {
        var manager = membership.get().flatMap(Membership::manager);
        return manager.isEmpty() ? Optional.empty() : Optional.of(manager.get().awaitStateAfter(seen, timeout));
    }

    @Override
    public ClusterState freshState() throws StatusException, InterruptedException {
        return membership
                .get()
                .flatMap(Membership::manager)
                .orElseThrow(DaemonRefusals::notMember)
                .freshState();
    }

    @Override
    public Optional<ClusterState> lastKnown(Duration wait) throws InterruptedException {
        var manager = membership.get().flatMap(Membership::manager);
        return manager.isEmpty() ? Optional.empty() : Optional.of(manager.get().lastKnownState(wait));
    }

    @Override
    public List<NetworkAssignment> assignedNetworks() {
        return membership.get().map(Membership::assignedNetworks).orElse(List.of());
    }

    @Override
    public List<TaskRunner> taskRunners() {
        return membership.get().map(Membership::taskRunners).orElse(List.of());
    }

    @Override
    public boolean knowsLeader() {
        return membership
                .get()
                .flatMap(Membership::manager)
                .filter(ControlPlane::knowsLeader)
                .isPresent();
    }
}
