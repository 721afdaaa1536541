package io.stackctl.cluster;

import io.stackctl.cluster.copy.TaskCopy;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to fill one slot. A task never runs twice; each new attempt is a new task.
 *
 * @param version the version of the service's spec that it runs
 * @param node the node that it was assigned to; empty until it is scheduled
 * @param after the task that must end before this task may start
 * @param notBefore the earliest start time, which implements the restart delay
 * @param addresses one address for each network in the spec, once allocated
 * @param placed the revision that assigned the task to its node; other nodes can route traffic to the task once they
 *     have applied it; {@link Revision#ZERO} if no other node is affected
 * @param moving whether a rebalance has marked it for replacement by a task on a node with fewer tasks
 * @param waitReason why the managers do not schedule or start the task
 * @param predecessorPorts the TCP ports that an earlier task of its service had served when this one was told to start
 * @param origin the earlier task of its slot that created the container which this task starts again
 */
public record Task(
        TaskKey key,
        SpecVersion version,
        Slot slot,
        Optional<NodeId> node,
        Desired desired,
        Status status,
        Serving serving,
        CreationOrder creationOrder,
        Instant createdAt,
        Optional<TaskId> after,
        Instant notBefore,
        Attempts attempts,
        List<TaskAddress> addresses,
        Revision placed,
        boolean moving,
        Optional<WaitReason> waitReason,
        List<Integer> predecessorPorts,
        Optional<TaskId> origin) {
    /** The prefix of {@link #waiting} when the task cannot start because of a node-local volume. */
    public static final String VOLUME_WAIT = "waiting for its data: ";

    /** The prefix of the status error of a task whose container keeps running although its agent tries to stop it. */
    public static final String STOP_FAILURE = "cannot stop its container: ";

    public Task {
        addresses = List.copyOf(addresses);
        predecessorPorts = List.copyOf(predecessorPorts);
    }

    /** Creates a task whose placement affects no other node. */
    public Task(
            TaskKey key,
            SpecVersion version,
            Slot slot,
            Optional<NodeId> node,
            Desired desired,
            Status status,
            Serving serving,
            CreationOrder creationOrder,
            Instant createdAt,
            Optional<TaskId> after,
            Instant notBefore,
            Attempts attempts,
            List<TaskAddress> addresses,
            Optional<WaitReason> waiting) {
        this(
                key,
                version,
                slot,
                node,
                desired,
                status,
                serving,
                creationOrder,
                createdAt,
                after,
                notBefore,
                attempts,
                addresses,
                Revision.ZERO,
                false,
                waiting,
                List.of(),
                Optional.empty());
    }

    public TaskId id() {
        return key.task();
    }

    public ServiceId service() {
        return key.service();
    }

    public SpecKey spec() {
        return new SpecKey(key.service(), version);
    }

    public Phase phase() {
        return status.phase();
    }

    /** Whether the managers still want the task to run or to complete. */
    public boolean shouldRun() {
        return desired.compareTo(Desired.COMPLETE) <= 0;
    }

    /**
     * Whether the task is wanted and not being taken out of service. Such a task fills its slot; a slot can have two
     * during a replacement.
     */
    public boolean occupiesSlot() {
        return shouldRun() && !isTerminating();
    }

    /**
     * Whether the task was permanently removed from the load balancers and will be stopped once no traffic reaches it.
     */
    public boolean isTerminating() {
        return switch (serving) {
            case Serving.Leaving _, Serving.Draining _ -> true;
            case Serving.Pending _, Serving.InRotation _, Serving.OutOfRotation _ -> false;
        };
    }

    /** Whether the task's container is known to have started. */
    public boolean hasRun() {
        return status.runningSince().isPresent()
                || status.exitCode().isPresent()
                || !status.writtenStorage().isEmpty();
    }

    /** Whether the task has not ended yet. */
    public boolean alive() {
        return !status.phase().terminal();
    }

    /**
     * Whether the task is waiting for its next periodic run: the previous run succeeded, and the delay has not elapsed.
     */
    public boolean awaitsNextRun(Instant now) {
        return desired == Desired.READY
                && alive()
                && attempts.total() > 0
                && attempts.consecutive() == 0
                && now.isBefore(notBefore);
    }

    /** Whether the task gets traffic on its own merit, and not only because its service has no healthy task. */
    public boolean isHealthyInRotation() {
        return serving instanceof Serving.InRotation && !status.unhealthy();
    }

    /** Whether {@link #waitReason} is of the given type. */
    public boolean waitsFor(Class<? extends WaitReason> type) {
        return waitReason().filter(type::isInstance).isPresent();
    }

    /** Returns the text of {@link #waitReason}. */
    public Optional<String> waiting() {
        return waitReason.map(WaitReason::text);
    }

    /** Returns why the task is not scheduled or cannot start, including a volume that its agent does not find. */
    public Optional<String> blockedMessage() {
        return isVolumeMissing() ? status.error() : waiting();
    }

    /** Returns the error of a task that has not ended because its container cannot be stopped. */
    public Optional<String> stopFailure() {
        return alive() && status.hasError(TaskError.CannotStop.class) ? status.error() : Optional.empty();
    }

    /** Returns why the task is waiting for a node-local volume; empty if it is not. */
    public Optional<String> volumeWait() {
        return volumeAdvice().map(Advice::text);
    }

    /** The parts of {@link #volumeWait}. A wait without a remedy is expected to end on its own. */
    public Optional<Advice> volumeAdvice() {
        if (!occupiesSlot()) {
            return Optional.empty();
        }
        if (alive() && status.typedError().orElse(null) instanceof TaskError.MissingVolume(var advice)) {
            return Optional.of(advice);
        }
        WaitReason reason = waitReason().orElse(null);
        if (reason instanceof WaitReason.Restore restore) {
            return Optional.of(restore.advice());
        }
        return reason instanceof WaitReason.Volume volume ? Optional.of(volume.advice()) : Optional.empty();
    }

    private boolean isVolumeMissing() {
        return alive() && status.hasError(TaskError.MissingVolume.class);
    }

    /** Returns a copy with the given desired state. */
    public Task withDesiredState(Desired other) {
        return TaskCopy.of(this).desired(other).build();
    }

    /** Assigns the task to a node and clears its waiting reason. */
    public Task on(NodeId nodeId, Instant at) {
        return on(nodeId, at, Revision.ZERO);
    }

    /**
     * Assigns the task to a node at the given revision. Other nodes must apply that revision before they can reach the
     * task.
     */
    public Task on(NodeId nodeId, Instant at, Revision revision) {
        return TaskCopy.of(this)
                .node(Optional.of(nodeId))
                .status(status.moved(Phase.ASSIGNED, at, "assigned"))
                .waitReason(Optional.empty())
                .placed(revision)
                .build();
    }

    /** Returns a copy with the status replaced. Unlike {@link #applyStatusReport}, it neither checks nor merges the status. */
    public Task reporting(Status other) {
        return TaskCopy.of(this).status(other).build();
    }

    /**
     * Applies an agent's status report. Returns empty if the report changes nothing because it is late, is a duplicate,
     * or the task has already ended. An ended task can still report anonymous volumes, which earlier daemon versions
     * did not report. {@code report.at()} is the time at which the leader received it.
     */
    public Optional<Task> applyStatusReport(Status report) {
        if (!alive()
                && status.anonymousVolumes().isEmpty()
                && !report.anonymousVolumes().isEmpty()) {
            return Optional.of(reporting(status.withAnonymousVolumes(report.anonymousVolumes())));
        }
        if (phase() == Phase.ORPHANED
                && status.activity().kind() == TaskActivity.Kind.WAITING
                && report.phase().terminal()
                && !report.writtenStorage().isEmpty()) {
            // The leader had given the task up. Its node is back, and has the last word on its data, once.
            return Optional.of(reporting(status.moved(Phase.ORPHANED, report.at(), status.message())
                    .withWrittenStorage(report.writtenStorage())));
        }
        if (!alive() || report.phase().compareTo(status.phase()) < 0) {
            return Optional.empty();
        }
        var reported = status.merge(report);
        Status atSameTime = reported.withTime(status.at());
        // Neither a health check's result nor a port that the agent still awaits is progress, so they keep the time
        // from which deadlines count.
        boolean progressed = !reported.portsSinceReady().equals(status.portsSinceReady())
                || reported.held() != status.held()
                || !reported.showsSameAs(status);
        if (progressed) {
            return Optional.of(reporting(reported));
        }
        boolean observedMore = !reported.health().equals(status.health())
                || !reported.ports().equals(status.ports())
                || !reported.unwritten().equals(status.unwritten());
        return observedMore ? Optional.of(reporting(atSameTime)) : Optional.empty();
    }

    /** Whether the task is known to have a health check: {@code own}, its spec, declares one, or it has passed its image's. */
    public boolean hasHealthCheck(ServiceSpec own) {
        return own.container().declaresHealthCheck() || status.health().passed();
    }

    /** Returns a copy that may start only after the given predecessor has ended. */
    public Task following(TaskId predecessor) {
        return TaskCopy.of(this).after(Optional.of(predecessor)).build();
    }

    /** The task that created this task's container. */
    public TaskId containerTask() {
        return origin.orElse(id());
    }

    /** Returns a copy that starts the predecessor's container again. */
    public Task continuing(Task predecessor) {
        return TaskCopy.of(this)
                .origin(Optional.of(predecessor.containerTask()))
                .build();
    }

    public Task withPredecessorPorts(List<Integer> ports) {
        return TaskCopy.of(this).predecessorPorts(ports).build();
    }

    /** Returns a copy with the given earliest start time. */
    public Task dueFrom(Instant when) {
        return TaskCopy.of(this).notBefore(when).build();
    }

    public Task serving(Serving other) {
        return TaskCopy.of(this).serving(other).build();
    }

    public Task addressed(List<TaskAddress> allocated) {
        return TaskCopy.of(this).addresses(allocated).build();
    }

    public Task withoutWaitReason() {
        return TaskCopy.of(this).waitReason(Optional.empty()).build();
    }

    /**
     * Returns a copy with the reason, or this task if it already shows the reason's text. Formats before 14 did not store
     * where a remedy starts, so comparing the reasons themselves would rewrite such a task.
     */
    public Task withWaitReason(WaitReason reason) {
        if (waiting().equals(Optional.of(reason.text()))) {
            return this;
        }
        return TaskCopy.of(this).waitReason(Optional.of(reason)).build();
    }

    /** Marks the task to be replaced on another node. */
    public Task leavingForBalance() {
        return TaskCopy.of(this).moving(true).build();
    }
}
