package io.stackctl.rollout;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.port.TargetChange;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A rollout's wait for the new target of a published port to open. The rollout and its report both derive it from here.
 *
 * @param outcome what happens if the target is not open at the end
 */
public record TargetWait(TargetChange change, Instant end, Outcome outcome) {
    /** Shorter than the five seconds after which Docker's CLI takes unchanged tasks for a success. */
    private static final Duration CLOSED_GRACE = Duration.ofSeconds(2);

    /** Agents before version 1.4 do not look at a running task's ports again, so their silence cannot fail an edit. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    public enum Outcome {
        CONTINUE,
        WARN,
        FAIL
    }

    /** A service that owns or joins a network namespace. */
    public record Member(Service service, ServiceSpec spec, Optional<ServiceSpec> previous, List<Task> tasks) {
        /** False for most services, whose partners then need not be looked up. */
        public boolean mayWait() {
            return !changes().isEmpty() || !SharedNamespaces.of(spec).isEmpty();
        }

        private List<TargetChange> changes() {
            return previous.map(before -> TargetChange.between(before, spec)).orElse(List.of());
        }

        private Stream<Instant> starts() {
            return tasks.stream().flatMap(task -> task.status().runningSince().stream());
        }
    }

    /**
     * Returns the waits of a service's rollout, including those that have ended.
     *
     * @param kept whether a task serves, and the rollout does not replace it
     * @param partners includes the services that join its network namespace, or whose namespace it joins
     */
    public static List<TargetWait> of(
            Member own, Progress.Rolling rolling, Predicate<Task> kept, List<Member> partners, boolean rollingBack) {
        var waits = new ArrayList<>(ofOwner(own, rolling, kept, partners, rollingBack));
        if (!rollingBack) {
            partners.stream()
                    .filter(owner -> NetworkSidecars.joins(own.spec(), owner.spec()))
                    .forEach(owner -> waits.addAll(ofSidecar(own, rolling, owner)));
        }
        return waits;
    }

    private static List<TargetWait> ofOwner(
            Member owner, Progress.Rolling rolling, Predicate<Task> kept, List<Member> partners, boolean rollingBack) {
        List<TargetChange> changes = owner.changes();
        Instant editedAt =
                Collections.max(List.of(rolling.startedAt(), owner.service().updatedAt()));
        List<Member> sidecars = partners.stream()
                .filter(sidecar ->
                        NetworkSidecars.joins(sidecar.spec(), owner.spec()) && isReplacedSince(sidecar, editedAt))
                .toList();
        if (changes.isEmpty()
                || sidecars.stream().anyMatch(sidecar -> NetworkSidecars.awaitsOwner(sidecar.spec(), owner.spec()))) {
            return List.of();
        }
        Duration sidecarWait =
                rollingBack ? Thresholds.LISTEN_WAIT : owner.spec().timings().progressDeadline();
        var waits = new ArrayList<TargetWait>();
        for (Task task : owner.tasks().stream().filter(kept).toList()) {
            for (TargetChange change : changes) {
                if (!change.mayCutOff(task)) {
                    continue;
                }
                if (!isClosed(task, change)) {
                    waits.add(new TargetWait(change, editedAt.plus(REPORT_TIMEOUT), Outcome.CONTINUE));
                    continue;
                }
                Instant end = sidecars.isEmpty() ? listenDeadline(task, editedAt) : editedAt.plus(sidecarWait);
                waits.add(new TargetWait(change, end, rollingBack ? Outcome.CONTINUE : Outcome.FAIL));
            }
        }
        return List.copyOf(waits);
    }

    /**
     * An owner cannot wait for a sidecar that starts after it, so the sidecar's rollout checks what the owner's has left open.
     * That only warns, because the sidecar may not be the one that is meant to listen.
     */
    private static List<TargetWait> ofSidecar(Member sidecar, Progress.Rolling rolling, Member owner) {
        boolean isUnchecked = owner.service().progress() instanceof Progress.Settled
                || NetworkSidecars.awaitsOwner(sidecar.spec(), owner.spec());
        Optional<Instant> end = sidecar.starts()
                .filter(since -> isUnchecked && !since.isBefore(rolling.startedAt()))
                .max(Comparator.naturalOrder())
                .map(since -> since.plus(PortWaits.portWait(sidecar.spec(), false)));
        return owner.changes().stream()
                .filter(change -> owner.tasks().stream()
                        .anyMatch(task -> task.alive() && task.occupiesSlot() && isClosed(task, change)))
                .flatMap(change -> end.map(time -> new TargetWait(change, time, Outcome.WARN)).stream())
                .toList();
    }

    private static boolean isClosed(Task task, TargetChange change) {
        return task.status().portsSinceReady().closed().contains(change.to());
    }

    private static boolean isReplacedSince(Member sidecar, Instant editedAt) {
        return sidecar.service().progress() instanceof Progress.Rolling
                || sidecar.starts().anyMatch(editedAt::isBefore);
    }

    /** A task that started after the edit may still be opening its ports. */
    private static Instant listenDeadline(Task task, Instant editedAt) {
        return task.status()
                .runningSince()
                .filter(editedAt::isBefore)
                .map(since -> since.plus(Thresholds.LISTEN_WAIT))
                .orElse(editedAt.plus(CLOSED_GRACE));
    }
}
