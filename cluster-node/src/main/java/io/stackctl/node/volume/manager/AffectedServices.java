package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.StartWatch;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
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
                    } else if (SlotHealth.isLongRunning(user.spec())) {
                        pinned.add(user.spec().name());
                    }
                }
            }
            VolumeOperations.tasks(state, volume, source::equals)
                    .filter(Task::shouldRun)
                    .flatMap(task -> state.services().get(task.service()).stream())
                    .map(Service::name)
                    .filter(pinned::contains)
                    .forEach(servicesToRestart::add);
            // Tasks that wait for the volume have no node yet.
            state.tasks()
                    .values()
                    .filter(task -> task.shouldRun() && task.node().isEmpty())
                    .flatMap(task -> state.services().get(task.service()).stream())
                    .map(Service::name)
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
        var deadline = Deadline.after(VolumeLimits.START_TIMEOUT);
        Instant start = publisher.state().at();
        var watch = new StartWatch(start);
        var pending = new TreeSet<>(servicesToRestart);
        while (true) {
            ClusterState state = publisher.state();
            Instant now = start.plus(deadline.elapsed());
            var unsettled = new TreeSet<String>();
            for (Service service : state.services()) {
                if (pending.contains(service.name()) && !hasSettled(state, service, watch, start, now)) {
                    unsettled.add(service.name());
                }
            }
            if (unsettled.isEmpty()) {
                return;
            }
            pending = unsettled;
            client.sleepOrTimeOut(deadline, failure(pending.first(), "it did not start and stay up in time"));
        }
    }

    private boolean hasSettled(ClusterState state, Service service, StartWatch watch, Instant start, Instant now)
            throws StatusException, InterruptedException {
        ServiceSpec spec = state.specs().get(service.spec()).orElse(null);
        if (spec == null) {
            throw Refusals.refused(failure(service.name(), "its spec is missing"));
        }
        Slots slots = Slots.of(service, spec, SlotTasks.all(state.tasks().of(service.id())), state.nodes());
        if (service.removing() || slots.wanted() == 0) {
            return true;
        }
        Optional<String> missing = missingVolume(state, service);
        if (missing.isPresent()) {
            client.warn("service " + service.name() + " still waits: " + missing.get());
            return true;
        }
        List<SlotTasks> affected = slots.kept().stream()
                .filter(slotTasks -> isAffected(spec, ServiceVerdict.currentTask(slotTasks), start, now))
                .toList();
        // If no task gets to the target, the other slots have the reason.
        StartWatch.Result result = watch.observe(spec, affected.isEmpty() ? slots.kept() : affected, now);
        if (result instanceof StartWatch.Failed(var task)) {
            throw Refusals.refused(failure(service.name(), TaskFailureCause.whyNotUp(task)));
        }
        return result instanceof StartWatch.Done && !affected.isEmpty();
    }

    /** Replicas that run elsewhere, wait for other data or had given up earlier do not decide the result. */
    private boolean isAffected(ServiceSpec spec, Task task, Instant start, Instant now) {
        boolean blocked = ServiceVerdict.ofTask(spec, task, now) instanceof ServiceVerdict.Blocked;
        if (task.node().isEmpty()) {
            return !blocked;
        }
        return task.node().get().equals(target)
                && (!blocked || task.status().at().isAfter(start));
    }

    /**
     * Returns the reason if a task on the target waits for another of its volumes, such as after the loss of the
     * engine's data directory.
     */
    private Optional<String> missingVolume(ClusterState state, Service service) {
        return state.tasks()
                .of(service.id())
                .values()
                .filter(task -> task.node().equals(Optional.of(target)))
                .flatMap(task -> task.volumeWait().stream())
                .findFirst();
    }

    private String failure(String service, String cause) {
        return "the data is on node " + VolumeReasons.name(publisher.state(), target) + ", but service " + service
                + " is not running: " + cause + "; see `stackctl service ps " + service + "`";
    }
}
