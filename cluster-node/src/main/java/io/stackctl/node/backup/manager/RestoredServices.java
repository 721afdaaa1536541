package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.RestoredService;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.rollout.StartWatch;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Waits until the services that mount restored volumes have started, and have stayed up. */
final class RestoredServices {
    private final Operation operation;
    private final List<VolumeCopy> copies;
    private final Set<ServiceId> announced = new TreeSet<>();
    private final long startNanos = System.nanoTime();
    private final Instant start;
    private final StartWatch watch;

    RestoredServices(Operation operation, List<VolumeCopy> copies) {
        this.operation = operation;
        this.copies = copies;
        this.start = operation.state().at();
        this.watch = new StartWatch(start);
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
        var deadline = Deadline.after(BackupLimits.SERVICE_START_TIMEOUT);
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
        RestoredService restored = RestoredService.of(state, service, copies, start);
        if (restored.tasksBySlot().isEmpty()) {
            operation.warn("service " + name + " was not running"
                    + (service.stopped() ? "; start it with `stackctl start " + name + "`" : ""));
            return true;
        }
        if (announced.add(service.id())) {
            operation.reportStep("Starting " + name);
        }
        Instant now = start.plusNanos(System.nanoTime() - startNanos);
        StartWatch.Result result = watch.observe(state.spec(service), restored.tasksBySlot(), now);
        if (result instanceof StartWatch.Failed(var task)) {
            throw Refusals.refused(failure(name, TaskFailureCause.whyNotUp(task)));
        }
        if (result instanceof StartWatch.Done && restored.otherWait().isPresent()) {
            operation.warn(
                    "service " + name + " still waits: " + restored.otherWait().get());
        }
        return result instanceof StartWatch.Done;
    }

    private static String failure(String service, String cause) {
        return "the data is restored, but service " + service + " is not running: " + cause
                + "; see `stackctl service ps " + service + "`";
    }
}
