package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.schedule.Constraints;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The services that run on another node, or with other data, after a transfer or a promotion. */
final class AffectedServices {
    private final Publisher publisher;
    private final ClientProgress client;
    private final NodeId target;

    /** The services that were running, and should run on the target afterwards. */
    private final Set<String> servicesToRestart = new TreeSet<>();

    AffectedServices(Publisher publisher, ClientProgress client, NodeId target) {
        this.publisher = publisher;
        this.client = client;
        this.target = target;
    }

    /** Warns about the services that cannot run on the target. {@code state} is from before their tasks were stopped. */
    void find(ClusterState state, List<String> volumes, NodeId source) throws StatusException, InterruptedException {
        var users = VolumeUsers.of(state);
        var node = state.nodes().get(target);
        var excluded = new TreeSet<String>();
        var pinned = new TreeSet<String>();
        for (var volume : volumes) {
            for (var user : users.of(volume)) {
                if (user.mount().pinsToNode() && !user.derived()) {
                    if (node.filter(Constraints.allowed(user.spec().placement()))
                            .isEmpty()) {
                        excluded.add(user.spec().name());
                    } else if (!user.spec().mode().job()) {
                        pinned.add(user.spec().name());
                    }
                }
            }
            VolumeOperations.tasks(state, volume, source::equals)
                    .filter(Task::shouldRun)
                    .map(task -> state.spec(task.spec()).name())
                    .filter(pinned::contains)
                    .forEach(servicesToRestart::add);
            // Tasks that wait for the volume have no node yet.
            state.tasks()
                    .values()
                    .filter(task -> task.shouldRun() && task.node().isEmpty())
                    .map(task -> state.spec(task.spec()).name())
                    .filter(pinned::contains)
                    .forEach(servicesToRestart::add);
        }
        var hostname = VolumeReasons.name(state, target);
        for (var service : excluded) {
            client.warn("the placement constraints of service " + service + " exclude node " + hostname
                    + "; its tasks cannot use the volume there until you change them");
        }
        if (node.filter(known -> known.availability() != Node.Availability.ACTIVE)
                .isPresent()) {
            client.warn("node " + hostname + " is not active; no task starts there until you run"
                    + " `stackctl node update --availability active " + VolumeRemedies.nodeArgument(state, target)
                    + "`");
            servicesToRestart.clear();
        }
    }

    void awaitRunning() throws StatusException, InterruptedException {
        if (servicesToRestart.isEmpty()) {
            return;
        }
        client.reportStep("Starting " + String.join(", ", servicesToRestart));
        long deadline = System.nanoTime() + VolumeLimits.START_TIMEOUT.toNanos();
        for (var service : servicesToRestart) {
            while (isStarting(publisher.state(), service)) {
                var missing = missingVolume(publisher.state(), service);
                if (missing.isPresent()) {
                    client.warn("service " + service + " still waits: " + missing.get());
                    break;
                }
                client.sleepOrTimeOut(
                        deadline,
                        "service " + service + " is not running yet; see `stackctl service ps " + service + "`");
            }
        }
    }

    /**
     * Returns the reason if a task on the target waits for another of its volumes, such as after the loss of the
     * engine's data directory.
     */
    private Optional<String> missingVolume(ClusterState state, String service) {
        return state.tasks()
                .values()
                .filter(task -> task.node().equals(Optional.of(target))
                        && state.spec(task.spec()).name().equals(service))
                .flatMap(task -> task.volumeWait().stream())
                .findFirst();
    }

    private boolean isStarting(ClusterState state, String service) {
        var tasks = state.tasks()
                .values()
                .filter(task -> state.spec(task.spec()).name().equals(service))
                .toList();
        boolean expected = state.services()
                .values()
                .anyMatch(
                        candidate -> candidate.name().equals(service) && !candidate.removing() && !candidate.stopped());
        return expected
                && tasks.stream()
                        .noneMatch(task -> task.shouldRun()
                                && task.phase() == Phase.RUNNING
                                && task.node().equals(Optional.of(target)));
    }
}
