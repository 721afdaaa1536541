package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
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
        return stack.current().filter(_ -> !stack.removing()).map(revision -> new Release(cluster, stack, revision));
    }

    /** Empty for a service that belongs to no stack. */
    public static Optional<Release> of(ClusterState cluster, Service service) {
        return service.stack().flatMap(cluster.stacks()::get).flatMap(stack -> of(cluster, stack));
    }

    public ReleaseState state() {
        return switch (revision.result()) {
            case SETTLED, SUPERSEDED -> ReleaseState.SETTLED;
            case FAILED -> fallback().isPresent() ? ReleaseState.ROLLING_BACK : ReleaseState.FAILED;
            case PAUSED -> services().allMatch(Release::isUnpausedOrCanary) ? ReleaseState.CANARY : ReleaseState.PAUSED;
            case ROLLING -> {
                if (revision.waits()) {
                    yield ReleaseState.PREPARING;
                }
                yield revision.restores().isPresent() && services().anyMatch(Release::isRollingBack)
                        ? ReleaseState.ROLLING_BACK
                        : ReleaseState.ROLLING;
            }
        };
    }

    public Transition on(ReleaseOperation operation) {
        return operation.in(state());
    }

    /** Whether the revision is neither settled nor failed. */
    public boolean undecided() {
        return revision.result() == StackRevision.Result.ROLLING || revision.result() == StackRevision.Result.PAUSED;
    }

    /** The revision that a rollback of the release restores: the last one that settled. */
    public Optional<StackRevision> fallback() {
        return stack.settledBefore();
    }

    /** The spec that the revision names for the service. */
    public Optional<SpecKey> key(ServiceId service) {
        return key(revision, service);
    }

    public static Optional<SpecKey> key(StackRevision revision, ServiceId service) {
        return revision.services().values().stream()
                .filter(key -> key.service().equals(service))
                .findFirst();
    }

    /**
     * Whether the service differs between the last settled revision and this revision: the release creates, updates or
     * prunes it.
     */
    public boolean changes(ServiceId service) {
        return fallback()
                .map(before -> !key(before, service).equals(key(service)))
                .orElse(true);
    }

    /**
     * Whether the release controls the service's rollout. The rollout then uses the release's failure action, and if it
     * fails, the release fails.
     */
    public boolean drives(Service service) {
        return undecided()
                && key(service.id())
                        .filter(key -> key.equals(service.spec())
                                || (!revision.waits()
                                        && changes(service.id())
                                        && Scaling.only(cluster.spec(key), cluster.spec(service))))
                        .isPresent();
    }

    /** The failure action for a service that the release {@link #drives}. */
    public Rollout.OnFailure onFailure(ServiceSpec spec) {
        // While pre-deploy commands run, a failed dependency cancels the release, so the dependency must not roll back
        // on its own.
        return revision.waits() ? Rollout.OnFailure.PAUSE : requestedAction(spec);
    }

    private Rollout.OnFailure requestedAction(ServiceSpec spec) {
        return revision.onFailure()
                .map(requested -> switch (requested) {
                    case ROLLBACK -> Rollout.OnFailure.ROLLBACK;
                    case PAUSE -> Rollout.OnFailure.PAUSE;
                    case KEEP -> Rollout.OnFailure.CONTINUE;
                })
                .orElse(spec.update().onFailure());
    }

    /**
     * Whether the operator relies on being able to roll the release back: it has a canary, or its failure action is
     * rollback.
     */
    boolean mustAllowRollback() {
        return undecided()
                && (services().anyMatch(service -> service.canary().isPresent())
                        || revision.rest().flatMap(StackRevision.Rest::canary).isPresent()
                        || revision.services().values().stream()
                                .anyMatch(key -> requestedAction(cluster.spec(key)) == Rollout.OnFailure.ROLLBACK));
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
        return service.progress() instanceof Progress.Paused paused && !paused.asked()
                ? Optional.of(paused)
                : Optional.empty();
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
        var name = cluster.spec(key).name();
        var ports = new ArrayList<>(cluster.spec(key).ports());
        var before = fallback().orElseThrow();
        for (var next : stack.revisions()) {
            if (next.number() <= before.number()) {
                continue;
            }
            var sameName = next.services().values().stream()
                    .map(cluster::spec)
                    .filter(other -> other.name().equals(name))
                    .findFirst();
            var earlier = before.services().values();
            var taken = next.services().values().stream()
                    .filter(other -> !earlier.contains(other))
                    .flatMap(other -> cluster.spec(other).ports().stream())
                    .toList();
            // Only a limited number of revisions is kept, so those that gave the service its port, or reassigned the
            // port, may be gone. If revisions are missing and any ports are involved, assume that the port was
            // reassigned.
            boolean gap = next.number() > before.number() + 1;
            if (sameName.isPresent()) {
                ports.addAll(sameName.get().ports());
            } else if (gap
                    ? !(ports.isEmpty() && taken.isEmpty())
                    : !JoinedChange.isJoinedChange(next)
                            && taken.stream().anyMatch(port -> ports.stream().anyMatch(port::overlaps))) {
                return true;
            }
            before = next;
        }
        return false;
    }

    private static boolean isUnpausedOrCanary(Service service) {
        return !(service.progress() instanceof Progress.Paused paused)
                || (paused.asked() && service.canary().isPresent());
    }

    private static boolean isRollingBack(Service service) {
        return service.progress() instanceof Progress.Rolling rolling && rolling.direction() == Progress.Direction.BACK;
    }
}
