package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.SpecKey;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.leader.LeaderTerm;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.standby.GroupImages;
import io.stackctl.standby.StandbyGroup;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Keeps each group's images on its standby's node. It reserves no volume, so a slow or failing pull delays no copy. */
final class StandbyImages {
    private final LeaderJobs background;
    private final Publisher publisher;
    private final ControlLoop loop;
    private final VolumeNodes nodes;
    private final Set<Check> running = ConcurrentHashMap.newKeySet();
    private final Map<Check, Deadline> repeatAt = new ConcurrentHashMap<>();
    private volatile Set<Check> wanted = Set.of();

    /** A change in any component cancels the check and starts another, which joins a pull that is still needed. */
    private record Check(String volume, NodeId node, Set<SpecKey> specs, List<ServiceLogins> logins, boolean missing) {}

    StandbyImages(LeaderJobs background, Publisher publisher, ControlLoop loop, VolumeNodes nodes) {
        this.background = background;
        this.publisher = publisher;
        this.loop = loop;
        this.nodes = nodes;
    }

    /** One thread at a time may call this. */
    void startDueChecks(LeaderTerm term) {
        ClusterState state = publisher.state();
        wanted = StandbyGroups.located(state).stream()
                .flatMap(group -> checkOf(state, group).stream())
                .collect(Collectors.toUnmodifiableSet());
        repeatAt.keySet().retainAll(wanted);
        for (Check check : wanted) {
            if (isDue(check) && hasRoomOn(check.node())) {
                running.add(check);
                background.start(() -> run(state, check, term));
            }
        }
    }

    private Optional<Check> checkOf(ClusterState state, StandbyGroup group) {
        Optional<NodeId> node =
                group.standby().copy().map(copy -> new NodeId(copy.node())).filter(nodes::isConnected);
        if (node.isEmpty()) {
            return Optional.empty();
        }
        Set<SpecKey> specs = GroupImages.forStandby(state, group);
        List<ServiceLogins> logins = specs.stream()
                .flatMap(key -> state.logins().get(key.service()).stream())
                .toList();
        return Optional.of(new Check(
                group.names().getFirst(),
                node.get(),
                specs,
                logins,
                group.imageError().isPresent()));
    }

    private boolean isDue(Check check) {
        return !running.contains(check)
                && repeatAt.getOrDefault(check, Deadline.expired()).hasExpired();
    }

    private boolean hasRoomOn(NodeId node) {
        return running.stream().filter(check -> check.node().equals(node)).count()
                < VolumeLimits.MAX_STANDBY_JOBS_PER_NODE;
    }

    private void run(ClusterState state, Check check, LeaderTerm term) throws StatusException, InterruptedException {
        Duration pause = VolumeLimits.IMAGE_RETRY_INTERVAL;
        try {
            Optional<String> error = pull(state, check, term);
            if (error.isEmpty() && !check.missing()) {
                pause = VolumeLimits.STANDBY_CHECK_INTERVAL;
                return;
            }
            new ChangeVolumes(
                            "record the images of the standby of " + check.volume(),
                            (latest, _) -> GroupImages.recordCheck(latest, check.volume(), check.node(), error))
                    .applyAndAwait(loop, publisher);
        } finally {
            repeatAt.put(check, Deadline.after(pause));
            running.remove(check);
        }
    }

    /** Returns why an image is missing. Throws if the node cannot tell. */
    private Optional<String> pull(ClusterState state, Check check, LeaderTerm term)
            throws StatusException, InterruptedException {
        AbortCheck stillWanted = () -> {
            if (!term.isCurrent() || !wanted.contains(check)) {
                throw Refusals.refused("it was canceled by a change in the cluster");
            }
        };
        // A routine check spares the registry. Ending an error takes the same check as the switchover that waits for
        // it.
        boolean acceptLocal = !check.missing();
        try {
            new SuccessorImages(state, nodes, check.node(), stillWanted)
                    .require(check.specs(), acceptLocal, Deadline.after(Optional.empty()));
            return Optional.empty();
        } catch (ImageMissing missing) {
            return Optional.of(Refusals.reason(missing));
        }
    }
}
