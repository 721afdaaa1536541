package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The current release of a stack. This is the only place that interprets the stored revisions, so the release can be
 * derived from a state in any log format, without migrating the state.
 *
 * @param revision the stack's current revision; it names the spec that each service should reach
 */
public record Release(ClusterState cluster, Stack stack, StackRevision revision) {
    /** Empty for a stack that is being removed or has no revision. */
    public static Optional<Release> of(ClusterState cluster, Stack stack) {
        if (stack.removing()) {
            return Optional.empty();
        }
        return stack.current().map(revision -> new Release(cluster, stack, revision));
    }

    /** Empty for a service that belongs to no stack. */
    public static Optional<Release> of(ClusterState cluster, Service service) {
        return service.stack().flatMap(cluster.stacks()::get).flatMap(stack -> of(cluster, stack));
    }

    public ReleaseState state() {
        return switch (revision.result()) {
            case SETTLED, SUPERSEDED -> ReleaseState.SETTLED;
            case FAILED -> rollbackTarget().isPresent() ? ReleaseState.ROLLING_BACK : ReleaseState.FAILED;
            case PAUSED -> services().allMatch(Release::isUnpausedOrCanary) ? ReleaseState.CANARY : ReleaseState.PAUSED;
            case ROLLING -> stateWhileRolling();
        };
    }

    private ReleaseState stateWhileRolling() {
        if (revision.awaitsPreDeploy()) {
            return ReleaseState.PREPARING;
        }
        boolean restoring = revision.restores().isPresent()
                && services().map(Service::progress).anyMatch(Progress::isRollingBack);
        return restoring ? ReleaseState.ROLLING_BACK : ReleaseState.ROLLING;
    }

    public Transition on(ReleaseOperation operation) {
        return operation.in(state());
    }

    /** Whether the revision is neither settled nor failed. */
    public boolean undecided() {
        return revision.result() == StackRevision.Result.ROLLING || revision.result() == StackRevision.Result.PAUSED;
    }

    /** The revision that a rollback of the release restores: the last one that settled, or the rollback that rejected it. */
    public Optional<StackRevision> rollbackTarget() {
        return AcceptedRevisions.rollbackTarget(stack);
    }

    /** The spec that the revision names for the service. */
    public Optional<SpecKey> key(ServiceId service) {
        return key(revision, service);
    }

    public static Optional<SpecKey> key(StackRevision revision, ServiceId service) {
        return revision.specOf(service);
    }

    /**
     * Whether the service differs between the last settled revision and this revision: the release creates, updates or
     * prunes it.
     */
    public boolean changes(ServiceId service) {
        Optional<StackRevision> lastSettled = rollbackTarget();
        return lastSettled.isEmpty() || !key(lastSettled.get(), service).equals(key(service));
    }

    /**
     * Whether the release controls the service's rollout. The rollout then uses the release's failure action, and if it
     * fails, the release fails.
     */
    public boolean controlsRolloutOf(Service service) {
        if (!undecided()) {
            return false;
        }
        Optional<SpecKey> released = key(service.id());
        if (released.isEmpty()) {
            return false;
        }
        if (released.get().equals(service.spec())) {
            return true;
        }
        // A service that the release has updated stays under its control when an operator scales it.
        boolean updatedByRelease = !revision.awaitsPreDeploy() && changes(service.id());
        return updatedByRelease && Scaling.only(cluster.spec(released.get()), cluster.spec(service));
    }

    /** The failure action for a service that the release {@link #controlsRolloutOf}. */
    public Rollout.OnFailure onFailure(ServiceSpec spec) {
        // While pre-deploy commands run, a failed dependency cancels the release, so the dependency must not roll back
        // on its own.
        if (revision.awaitsPreDeploy()) {
            return Rollout.OnFailure.PAUSE;
        }
        Rollout.OnFailure action = requestedAction(spec);
        return action == Rollout.OnFailure.ROLLBACK && rejectsRollbackTarget() ? Rollout.OnFailure.PAUSE : action;
    }

    /**
     * Whether the service's failure rolls the release back although nobody has asked for that: neither the compose file nor
     * the deploy names a failure action, and there is a release to return to.
     */
    public boolean usesDefaultAction(ServiceSpec spec) {
        return spec.update().onFailureUnset()
                && revision.onFailure().isEmpty()
                && !(revision.origin() instanceof RevisionOrigin.DockerApi)
                && rollbackTarget().isPresent();
    }

    /** Only an operator may undo such a release. */
    private boolean rejectsRollbackTarget() {
        return stack.settledBefore()
                .filter(settled -> AcceptedRevisions.rejects(revision, settled))
                .isPresent();
    }

    /** The action that the deploy, the compose file or the default chooses. */
    public Rollout.OnFailure requestedAction(ServiceSpec spec) {
        if (revision.onFailure().isEmpty()) {
            return usesDefaultAction(spec)
                    ? Rollout.OnFailure.ROLLBACK
                    : spec.update().onFailure();
        }
        return switch (revision.onFailure().get()) {
            case ROLLBACK -> Rollout.OnFailure.ROLLBACK;
            case PAUSE -> Rollout.OnFailure.PAUSE;
            case KEEP -> Rollout.OnFailure.CONTINUE;
        };
    }

    /**
     * Whether the operator relies on being able to roll the release back: it has a canary, or its failure action is
     * rollback.
     */
    boolean mustAllowRollback() {
        return undecided() && (hasCanary() || rollsBackOnFailure());
    }

    private boolean hasCanary() {
        boolean afterPreDeploy =
                revision.rest().flatMap(StackRevision.PendingDeploy::canary).isPresent();
        return afterPreDeploy || services().anyMatch(service -> service.canary().isPresent());
    }

    private boolean rollsBackOnFailure() {
        return specs(revision).anyMatch(spec -> requestedAction(spec) == Rollout.OnFailure.ROLLBACK);
    }

    private Stream<ServiceSpec> specs(StackRevision of) {
        return of.services().values().stream().map(cluster::spec);
    }

    /** The services of the revision that exist. */
    public Stream<Service> services() {
        return revision.services().values().stream().flatMap(key -> service(key.service()).stream());
    }

    /** Empty if the service does not exist yet, or is being removed. */
    public Optional<Service> service(ServiceId id) {
        return cluster.services().get(id).filter(service -> !service.removing());
    }

    /** Everything that the stack owns and that is not being removed, including pre-deploy jobs and services that wait to be pruned. */
    public Stream<Service> owned() {
        var owner = Optional.of(stack.id());
        return cluster.services()
                .values()
                .filter(service -> !service.removing() && service.stack().equals(owner));
    }

    /**
     * The jobs of the last deploy's pre-deploy commands. They are kept until the next deploy, so that their output can
     * be read.
     */
    public Stream<Service> jobs() {
        return owned().filter(Service::preDeploy);
    }

    public static boolean succeeded(Service job) {
        return job.progress() instanceof Progress.Settled && !job.stopped();
    }

    /** Why the service's rollout failed; empty if it did not, or was paused on request. */
    public static Optional<Progress.Paused> failure(Service service) {
        return service.progress() instanceof Progress.Paused paused && !paused.userRequested()
                ? Optional.of(paused)
                : Optional.empty();
    }

    /** Whether the service's rollout has failed, or has had a failed task. A deploy can time out before those pause it. */
    public static boolean isFailing(ClusterState state, Service service) {
        return failure(service).isPresent()
                || (service.progress() instanceof Progress.Rolling
                        && state.tasks()
                                .of(service.id())
                                .values()
                                .anyMatch(task -> task.version().equals(service.version())
                                        && task.phase().failure()));
    }

    /**
     * Whether a service of the last settled revision was removed before the release settled, because a later deploy
     * gave its published port to another service. A rollback recreates such a service, but not one that an operator
     * removed.
     */
    public boolean displaced(SpecKey key) {
        if (service(key.service()).isPresent()) {
            return false;
        }
        String name = cluster.spec(key).name();
        List<PortSpec> ownPorts = new ArrayList<>(cluster.spec(key).ports());
        StackRevision previous = rollbackTarget().orElseThrow();
        for (StackRevision next : stack.revisions()) {
            if (next.number() <= previous.number()) {
                continue;
            }
            Optional<ServiceSpec> ownSpec =
                    specs(next).filter(spec -> spec.name().equals(name)).findFirst();
            if (ownSpec.isPresent()) {
                ownPorts.addAll(ownSpec.get().ports());
            } else if (mayHaveReassigned(ownPorts, previous, next)) {
                return true;
            }
            previous = next;
        }
        return false;
    }

    /** Whether a deploy after {@code previous}, up to {@code next}, may have given one of the ports to another service. */
    private boolean mayHaveReassigned(List<PortSpec> ports, StackRevision previous, StackRevision next) {
        List<PortSpec> portsOfNewSpecs = next.services().values().stream()
                .filter(key -> !previous.specs().contains(key))
                .flatMap(key -> cluster.spec(key).ports().stream())
                .toList();
        boolean historyHasGap = next.number() > previous.number() + 1;
        if (historyHasGap) {
            // The revisions that would show it are no longer retained, so assume it if any port is involved.
            return !ports.isEmpty() || !portsOfNewSpecs.isEmpty();
        }
        if (next.origin() instanceof RevisionOrigin.ManualChange) {
            return false;
        }
        return portsOfNewSpecs.stream().anyMatch(port -> ports.stream().anyMatch(port::overlaps));
    }

    private static boolean isUnpausedOrCanary(Service service) {
        return !(service.progress() instanceof Progress.Paused paused)
                || (paused.userRequested() && service.canary().isPresent());
    }
}
