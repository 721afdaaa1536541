package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.RestoredService;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeUsers;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Waits until the services that mount restored volumes have started, and have stayed up. */
final class RestoredServices {
    private record Observation(RestoredService status, long sinceNanos) {}

    private final Operation operation;
    private final List<VolumeCopy> copies;
    private final Map<ServiceId, Observation> observations = new HashMap<>();

    RestoredServices(Operation operation, List<VolumeCopy> copies) {
        this.operation = operation;
        this.copies = copies;
    }

    void await() throws StatusException, InterruptedException {
        var users = VolumeUsers.of(operation.state());
        var pending = new TreeSet<String>();
        for (VolumeCopy copy : copies) {
            for (VolumeUsers.User user : users.of(copy.name())) {
                if (!VolumeMount.isOneOff(user.spec()) && !ProjectLifecycle.isOneShot(user.spec())) {
                    pending.add(user.spec().name());
                }
            }
        }
        long deadline = System.nanoTime() + BackupLimits.SERVICE_START_TIMEOUT.toNanos();
        while (!pending.isEmpty()) {
            operation.sleepBeforeNextPoll(deadline, failure(pending.first(), "it did not start and stay up in time"));
            ClusterState state = operation.state();
            var unsettled = new TreeSet<String>();
            for (Service service : state.services()) {
                if (pending.contains(service.name()) && !service.removing() && !hasSettled(state, service)) {
                    unsettled.add(service.name());
                }
            }
            pending = unsettled;
        }
    }

    private boolean hasSettled(ClusterState state, Service service) throws StatusException, InterruptedException {
        String name = service.name();
        RestoredService status = RestoredService.of(state, service, copies);
        if (!observations.containsKey(service.id()) && !(status instanceof RestoredService.Idle)) {
            operation.reportStep("Starting " + name);
        }
        Duration unchanged = observe(service.id(), status);
        Duration monitor =
                Collections.min(List.of(state.spec(service).update().monitor(), BackupLimits.MAX_RESTORE_MONITOR));
        return switch (status) {
            case RestoredService.Starting _ -> false;
            case RestoredService.Idle _ -> {
                operation.warn("service " + name + " was not running"
                        + (service.stopped() ? "; start it with `stackctl start " + name + "`" : ""));
                yield true;
            }
            case RestoredService.Blocked(String cause) -> {
                // The scheduler or the node may not have noticed the data yet.
                if (unchanged.compareTo(BackupLimits.MAX_RESTORE_MONITOR) >= 0) {
                    throw Refusals.refused(failure(name, cause));
                }
                yield false;
            }
            case RestoredService.Running running -> {
                boolean stable = unchanged.compareTo(monitor) >= 0;
                if (stable && running.otherWait().isPresent()) {
                    operation.warn("service " + name + " still waits: "
                            + running.otherWait().get());
                }
                yield stable;
            }
        };
    }

    /** Returns for how long the service has had this status. */
    private Duration observe(ServiceId service, RestoredService status) {
        Observation last = observations.get(service);
        if (last == null || !last.status().equals(status)) {
            last = new Observation(status, System.nanoTime());
            observations.put(service, last);
        }
        return Duration.ofNanos(System.nanoTime() - last.sinceNanos());
    }

    private static String failure(String service, String cause) {
        return "the data is restored, but service " + service + " is not running: " + cause
                + "; see `stackctl service ps " + service + "`";
    }
}
