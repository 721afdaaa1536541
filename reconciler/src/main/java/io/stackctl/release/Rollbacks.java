package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Recognizes the rollbacks in a stack's history, and the manual updates that a rollback undoes first. */
public final class Rollbacks {
    private Rollbacks() {}

    public static Optional<StackRevision> revision(Stack stack, long number) {
        return stack.revisions().stream()
                .filter(revision -> revision.number() == number)
                .findFirst();
    }

    public static boolean isUnfinished(StackRevision revision) {
        return revision.result() == StackRevision.Result.ROLLING || revision.result() == StackRevision.Result.PAUSED;
    }

    /** Whether the service has the spec of its stack's {@linkplain AcceptedRevisions#last last accepted} revision. */
    public static boolean hasAcceptedSpec(ClusterState state, Service service) {
        return Release.of(state, service)
                .flatMap(release -> AcceptedRevisions.last(release.stack().revisions()))
                .filter(accepted -> accepted.specs().contains(service.spec()))
                .isPresent();
    }

    /**
     * The spec to which the service alone was rolled back from {@code accepted}, before the current release. Every other change
     * gives a service a higher version.
     */
    public static Optional<SpecKey> rolledBackFrom(ClusterState state, Service service, SpecKey accepted) {
        if (!accepted.service().equals(service.id()) || accepted.equals(service.spec())) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(service.version()), service.previous().stream())
                .filter(version -> version.compareTo(accepted.version()) < 0)
                .map(version -> new SpecKey(service.id(), version))
                .filter(state.specs()::contains)
                .findFirst();
    }

    /** The converged revision that the current, unfinished one is restoring. */
    public static Optional<Long> unfinishedTarget(Stack stack) {
        return stack.current().filter(Rollbacks::isUnfinished).flatMap(current -> target(stack, current));
    }

    /** Looks through manual changes that joined a rollback, and through canceled deploys that interrupted one. */
    public static Optional<Long> target(Stack stack, StackRevision revision) {
        if (revision.origin() instanceof RevisionOrigin.ManualChange) {
            return revision(stack, revision.number() - 1)
                    .filter(Rollbacks::neverSettled)
                    .flatMap(joined -> target(stack, joined));
        }
        Optional<StackRevision> unsettled = revision.restores()
                .filter(number -> number < revision.number())
                .flatMap(number -> revision(stack, number))
                .filter(Rollbacks::neverSettled);
        if (unsettled.isEmpty()) {
            return revision.restores();
        }
        // An interrupted rollback stands in for its target once the history has dropped that.
        return target(stack, unsettled.get())
                .map(number -> revision(stack, number).orElse(unsettled.get()).number());
    }

    /**
     * Whether the current revision rolls forward: it restores the newest deploy, and only rollbacks came in between. False
     * if the history no longer shows that.
     */
    public static boolean returnsToNewestDeploy(Stack stack) {
        Optional<StackRevision> current = stack.current();
        Optional<StackRevision> deploy = current.flatMap(revision -> originalDeploy(stack, revision));
        if (current.isEmpty() || deploy.isEmpty()) {
            return false;
        }
        long first = deploy.get().number() + 1;
        List<Optional<StackRevision>> sources = LongStream.range(
                        first, current.get().number())
                .mapToObj(number -> revision(stack, number)
                        .filter(between -> between.restores().isPresent())
                        .flatMap(between -> originalDeploy(stack, between)))
                .toList();
        return sources.stream().allMatch(Optional::isPresent)
                && sources.stream()
                        .flatMap(Optional::stream)
                        .anyMatch(source -> source.number() < deploy.get().number());
    }

    /** The number of the deploy that introduced what the revision runs, as far back as the history shows. */
    public static long source(Stack stack, StackRevision revision) {
        return revision.restores()
                .filter(number -> number < revision.number())
                .map(number -> revision(stack, number)
                        .map(restored -> source(stack, restored))
                        .orElse(number))
                .orElse(revision.number());
    }

    /** Follows rollbacks to the revision that introduced what they restore. */
    private static Optional<StackRevision> originalDeploy(Stack stack, StackRevision revision) {
        if (revision.restores().isEmpty()) {
            return Optional.of(revision);
        }
        return revision.restores()
                .filter(number -> number < revision.number())
                .flatMap(number -> revision(stack, number))
                .flatMap(restored -> originalDeploy(stack, restored));
    }

    private static boolean neverSettled(StackRevision revision) {
        return revision.result() != StackRevision.Result.SETTLED;
    }

    /** The requested rollback or abort that directly followed the revision. */
    public static Optional<StackRevision> endedBy(Stack stack, long number) {
        return revision(stack, number + 1)
                .filter(next -> next.restores().isPresent() && next.origin() instanceof RevisionOrigin.Requested);
    }

    public static String requester(StackRevision revision) {
        String name = revision.author().isEmpty() ? revision.caller() : revision.author();
        return name.isEmpty() ? "another client" : name;
    }

    /**
     * The spec that the service ran before a manual update that has not converged. A restart or scaling does not count,
     * because it only fails if the release does.
     */
    public static Optional<SpecKey> beforeUnfinishedUpdate(Release release, Service service) {
        boolean updating = direction(service).equals(Optional.of(Progress.Direction.FORWARD));
        if (!updating
                || !isManuallyChanged(release, service)
                || release.revision().origin().skips(service.name())) {
            return Optional.empty();
        }
        return service.previous()
                .map(version -> new SpecKey(service.id(), version))
                .filter(key -> differsFrom(release, service, key));
    }

    /** Whether the service is returning, or has returned by itself, from a manual update since the revision. */
    public static boolean isUndoingUpdate(Release release, Service service) {
        if (!service.updatedAt().isAfter(release.revision().at())) {
            return false;
        }
        if (service.progress() instanceof Progress.RolledBack rolledBack) {
            return rolledBack.failed() && rolledBack.at().isAfter(service.updatedAt());
        }
        return service.progress().isUnfinishedRollback()
                && release.key(service.id())
                        .filter(key -> service.version().compareTo(key.version()) >= 0)
                        .isPresent();
    }

    /** Empty if the service's rollout has ended. */
    public static Optional<Progress.Direction> direction(Service service) {
        return switch (service.progress()) {
            case Progress.Rolling rolling -> Optional.of(rolling.direction());
            case Progress.Paused paused -> Optional.of(paused.direction());
            case Progress.Settled _, Progress.RolledBack _ -> Optional.empty();
        };
    }

    private static boolean differsFrom(Release release, Service service, SpecKey key) {
        ServiceSpec running = release.cluster().spec(service);
        return release.cluster()
                .specs()
                .get(key)
                .filter(other -> !other.withForceUpdate(running.forceUpdate())
                        .withMode(running.mode())
                        .withSwarmDefaults()
                        .normalized()
                        .equals(running.withSwarmDefaults().normalized()))
                .isPresent();
    }

    /** Whether the service's spec has worked before: an earlier revision converged with it, or its own rollback restores it. */
    public static boolean restoresConvergedSpec(ClusterState state, Service service) {
        Optional<Release> release = Release.of(state, service).filter(found -> found.controlsRolloutOf(service));
        if (release.isEmpty()) {
            return service.progress().isUnfinishedRollback();
        }
        ServiceSpec spec = state.spec(service);
        return release.get().stack().revisions().stream()
                .filter(revision -> !neverSettled(revision))
                .flatMap(revision -> Release.key(revision, service.id()).stream())
                .flatMap(key -> state.specs().get(key).stream())
                .anyMatch(converged -> spec.keepsTasksOf(converged)
                        || (release.get().revision().restores().isPresent()
                                && SecretChanges.withSecretsOf(converged, spec).keepsTasksOf(converged)));
    }

    /** A plain rollback never returns to a release that was rolled back, so repeating it changes nothing. */
    public static boolean isFinished(ClusterState state, Stack stack) {
        return stack.current()
                .filter(current -> current.restores().isPresent() && current.result() == StackRevision.Result.SETTLED)
                .flatMap(current -> AcceptedRevisions.rollbackTarget(stack)
                        .filter(left ->
                                source(stack, left) > source(stack, current) || haveSameContent(state, current, left)))
                .isPresent();
    }

    /** The newest converged revision that differs from the rollback, and is older than what the rollback restored. */
    public static Optional<StackRevision> lastDifferentBefore(ClusterState state, Stack stack, StackRevision rollback) {
        return stack.revisions().reversed().stream()
                .filter(other -> other.result() == StackRevision.Result.SETTLED
                        && source(stack, other) < source(stack, rollback)
                        && !haveSameContent(state, other, rollback))
                .findFirst();
    }

    /** Whether both revisions name equal specs, and the same networks, secrets and configs. */
    public static boolean haveSameContent(ClusterState state, StackRevision first, StackRevision second) {
        return specs(state, first).equals(specs(state, second))
                && new TreeSet<>(first.networks()).equals(new TreeSet<>(second.networks()))
                && new TreeSet<>(first.secrets()).equals(new TreeSet<>(second.secrets()))
                && new TreeSet<>(first.configs()).equals(new TreeSet<>(second.configs()));
    }

    /** Whether a manual update since the revision has not converged, or is still being undone. */
    public static boolean hasFailedUpdate(Release release) {
        return release.services()
                .anyMatch(service -> beforeUnfinishedUpdate(release, service).isPresent()
                        || (isUndoingUpdate(release, service)
                                && service.progress().isUnfinishedRollback()));
    }

    private static List<ServiceSpec> specs(ClusterState state, StackRevision revision) {
        return revision.services().values().stream().map(state::spec).toList();
    }

    /** Whether the service runs something else than the revision names, apart from restarts and scaling. */
    public static boolean isManuallyChanged(Release release, Service service) {
        return release.key(service.id())
                .filter(key -> differsFrom(release, service, key))
                .isPresent();
    }

    /** The command that restores the revision whatever the stack's state is. */
    public static String command(Stack stack, StackRevision target) {
        return "stackctl rollback --to " + target.number() + " " + stack.name();
    }
}
