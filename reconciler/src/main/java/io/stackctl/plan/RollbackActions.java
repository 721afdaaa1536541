package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.RollbackAction.Confirm;
import io.stackctl.plan.RollbackAction.Keep;
import io.stackctl.plan.RollbackAction.KeepRepair;
import io.stackctl.plan.RollbackAction.Recreate;
import io.stackctl.plan.RollbackAction.Remove;
import io.stackctl.plan.RollbackAction.Restore;
import io.stackctl.plan.RollbackAction.RestoreStopped;
import io.stackctl.plan.RollbackAction.Unreached;
import io.stackctl.plan.RollbackPolicy.Scope;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Decides what a rollback does: a target revision and a policy give one action for each service. It changes nothing. */
final class RollbackActions {
    private final PlanDraft draft;
    private final ClusterState state;
    private final Release release;
    private final StackRevision target;
    private final RollbackPolicy policy;
    private final Optional<DefaultRollback> unasked;
    private final KeptServices kept;
    private final CurrentSecrets secrets;

    private final List<RollbackAction> actions = new ArrayList<>();
    private final TreeSet<ServiceId> decided = new TreeSet<>();
    private final TreeSet<String> namesInUse = new TreeSet<>();

    RollbackActions(PlanDraft draft, Release release, StackRevision target, RollbackPolicy policy) {
        this.draft = draft;
        this.state = draft.state();
        this.release = release;
        this.target = target;
        this.policy = policy;
        this.unasked = policy.defaultRollback(release);
        this.kept = KeptServices.of(release, target, policy);
        this.secrets = new CurrentSecrets(
                draft,
                (service, secret) -> unasked.map(rollback -> rollback.restores(service, secret))
                        .orElse(!policy.keepsSecrets()));
        switch (policy.scope()) {
            case STACK -> decideAll(this::restore);
            case RELEASE, RELEASE_AND_UPDATES -> decideAll(this::undo);
            case UNFINISHED_ROLLOUTS -> {
                release.services().forEach(this::complete);
                removeOthers();
            }
            case PREPARATION -> cancel();
        }
    }

    List<RollbackAction> all() {
        return List.copyOf(actions);
    }

    KeptServices kept() {
        return kept;
    }

    /** Whether the service's rollout would not finish without a user's action. */
    static boolean isPausedOrInCanary(Service live) {
        return live.progress() instanceof Progress.Paused || live.canary().isPresent();
    }

    /** Whether a rollback whose target is the current revision has to roll the service out again. */
    static boolean needsRollout(Release release, Service service, Instant now) {
        boolean held =
                isPausedOrInCanary(service) && !release.revision().origin().skips(service.name());
        return held
                || isNearDeadline(release, service, now)
                || Rollbacks.beforeUnfinishedUpdate(release, service).isPresent();
    }

    /** The operator may just have removed the obstacle, so a task that has used half of its progress deadline gets a new one. */
    private static boolean isNearDeadline(Release release, Service service, Instant now) {
        if (!(service.progress() instanceof Progress.Rolling rolling) || !rolling.isRollingBack()) {
            return false;
        }
        Instant halfway = now.minus(
                release.cluster().spec(service).timings().progressDeadline().dividedBy(2));
        return rolling.startedAt().isBefore(halfway)
                && release.cluster()
                        .tasks()
                        .of(service.id())
                        .values()
                        .anyMatch(task -> task.occupiesSlot()
                                && task.phase().compareTo(Phase.RUNNING) < 0
                                && task.createdAt().isBefore(halfway));
    }

    private void decideAll(Consumer<SpecKey> decision) {
        target.services().values().forEach(decision);
        removeOthers();
    }

    private void decide(Service live, RollbackAction action) {
        decided.add(live.id());
        namesInUse.add(live.name());
        actions.add(action);
    }

    private void recreate(SpecKey key) {
        namesInUse.add(state.spec(key).name());
        actions.add(new Recreate(key, secrets.applyTo(state.spec(key))));
    }

    /** Returns whether the service keeps its new definition. */
    private boolean keepIfSpared(Service live) {
        Optional<KeptServices.Reason> reason = kept.reason(live);
        boolean heldBack = reason.isPresent()
                && unasked.filter(rollback -> rollback.isHeldBack(live)).isPresent();
        reason.ifPresent(_ -> decide(live, new Keep(live, heldBack)));
        return reason.isPresent();
    }

    private void restore(SpecKey key) {
        Optional<Service> original = release.service(key.service());
        Service live = original.or(() -> successor(key)).orElse(null);
        if (live == null) {
            recreate(key);
            return;
        }
        if (keepIfSpared(live)) {
            return;
        }
        ServiceSpec running = state.spec(live);
        ServiceSpec wanted = secrets.applyTo(state.spec(key));
        if (original.isEmpty() || !(state.spec(key).equals(running) || wanted.equals(running))) {
            decide(live, new Restore(live, key, wanted, policy.cause(), true, Optional.empty()));
        } else if (isPausedOrInCanary(live)) {
            decide(
                    live,
                    new Restore(live, live.spec(), secrets.applyTo(running), policy.cause(), true, Optional.empty()));
        } else {
            decide(live, new Confirm(live, true, Optional.empty()));
        }
    }

    /** The stack's service that has taken the place of a removed one: it has the same name and mode. */
    private Optional<Service> successor(SpecKey key) {
        ServiceSpec spec = state.spec(key);
        return draft.liveService(spec.name()).filter(service -> canRun(service, spec));
    }

    private boolean canRun(Service service, ServiceSpec spec) {
        return draft.owns(service.stack())
                && !service.preDeploy()
                && state.spec(service).mode().getClass().equals(spec.mode().getClass());
    }

    private void undo(SpecKey key) {
        ServiceSpec earlier = state.spec(key);
        Service live = release.service(key.service())
                .or(() -> successor(key))
                .filter(service -> canRun(service, earlier))
                .orElse(null);
        if (live == null) {
            boolean modeChanged =
                    release.services().anyMatch(other -> other.name().equals(earlier.name()));
            boolean wouldRunAgain = unasked.isPresent()
                    && earlier.mode().job()
                    && earlier.schedule().isEmpty();
            if (!wouldRunAgain && (modeChanged || release.displaced(key) || lostAddressToRelease(key))) {
                recreate(key);
            }
            return;
        }
        if (keepIfSpared(live)) {
            return;
        }
        // An automatic undo must not bring back a spec that an operator rejected with a rollback of the service.
        SpecKey restored = policy.isRequested()
                ? key
                : Rollbacks.rolledBackFrom(state, live, key).orElse(key);
        ServiceSpec undone = undoneSpec(live, restored);
        ServiceSpec wanted = secrets.applyTo(undone);
        // A revision that named the spec with the earlier secrets would let a later rollback lose the current ones.
        Optional<SpecKey> recorded = Optional.of(key).filter(_ -> wanted.equals(undone));
        boolean awaitsRun = unasked.filter(rollback -> rollback.awaitsRun(live)).isPresent();
        if (wanted.equals(state.spec(live)) && !isHeldByRelease(live, key) && !awaitsRun) {
            decide(live, new Confirm(live, policy.isRequested(), recorded));
            return;
        }
        RolloutCause cause = ownFailure(live).orElse(policy.cause());
        decide(
                live,
                unasked.flatMap(rollback -> rollback.stopCause(live))
                        .<RollbackAction>map(
                                reason -> new RestoreStopped(live, restored, wanted, cause, reason, recorded))
                        .orElseGet(() -> new Restore(live, restored, wanted, cause, policy.isRequested(), recorded)));
    }

    private ServiceSpec undoneSpec(Service live, SpecKey key) {
        var running = state.spec(live);
        var before = state.spec(key);
        if (!release.changes(live.id())) {
            return Rollbacks.beforeUnfinishedUpdate(release, live)
                    .filter(_ -> policy.scope() == Scope.RELEASE_AND_UPDATES)
                    .map(state::spec)
                    .orElse(running);
        }
        var released = release.key(live.id());
        boolean scaled = released.map(releasedKey ->
                        !releasedKey.equals(live.spec()) && Scaling.only(state.spec(releasedKey), running))
                .orElseGet(() -> live.updatedAt().isAfter(droppedAt(live)));
        return scaled ? before.withMode(running.mode()) : before;
    }

    /**
     * Returns the time of the revision that first omitted the service. That need not be the current revision, because
     * manual updates may have added revisions since.
     */
    private Instant droppedAt(Service live) {
        return release.stack().revisions().reversed().stream()
                .takeWhile(revision -> Release.key(revision, live.id()).isEmpty())
                .map(StackRevision::at)
                .reduce(release.revision().at(), (_, earlier) -> earlier);
    }

    /** A service is also pruned early if another one takes its fixed address or its virtual IP as {@code ipv4_address}. */
    private boolean lostAddressToRelease(SpecKey key) {
        return release.services()
                .flatMap(live -> state.spec(live).networks().stream())
                .filter(wanted -> wanted.address().isPresent())
                .anyMatch(wanted -> hadAddress(key, wanted));
    }

    private boolean hadAddress(SpecKey key, NetworkAttachment wanted) {
        boolean asFixedAddress = state.spec(key).networks().stream()
                .anyMatch(own ->
                        own.network().equals(wanted.network()) && own.address().equals(wanted.address()));
        return asFixedAddress
                || Owners.networks(state)
                        .filter(network -> network.name().equals(wanted.network()))
                        .flatMap(network -> FormerAddresses.addressOf(state, key.service(), network).stream())
                        .anyMatch(former -> wanted.address().equals(Optional.of(former.address())));
    }

    /** Whether the service has a pause or canary that the undo must end, even if it has the right spec already. */
    private boolean isHeldByRelease(Service live, SpecKey restored) {
        return isPausedOrInCanary(live)
                && (release.changes(live.id())
                        || release.controlsRolloutOf(live)
                        || live.spec().equals(restored));
    }

    private Optional<RolloutCause> ownFailure(Service live) {
        return policy.isRequested() ? Optional.empty() : Release.failure(live).map(Progress.Paused::cause);
    }

    private void complete(Service live) {
        Optional<SpecKey> recorded = release.key(live.id());
        if (needsRollout(release, live, draft.context().now())) {
            SpecKey key = Rollbacks.beforeUnfinishedUpdate(release, live).orElse(live.spec());
            decide(live, new Restore(live, key, secrets.applyTo(state.spec(key)), policy.cause(), true, recorded));
        } else {
            decide(live, new Confirm(live, false, recorded));
        }
    }

    private void removeOthers() {
        for (Service live :
                release.owned().filter(other -> !decided.contains(other.id())).toList()) {
            if (keepIfSpared(live)) {
                continue;
            }
            boolean nameIsNeeded = namesInUse.contains(live.name());
            // A pre-deploy job stays for its logs, unless a user gives its release up.
            boolean givesUp = policy.isRequested() && policy.scope() != Scope.UNFINISHED_ROLLOUTS;
            boolean immediately = switch (policy.scope()) {
                case STACK -> live.preDeploy() || nameIsNeeded;
                case UNFINISHED_ROLLOUTS -> false;
                case RELEASE, RELEASE_AND_UPDATES, PREPARATION -> true;
            };
            if (!live.preDeploy() || givesUp || (immediately && nameIsNeeded)) {
                actions.add(new Remove(live, immediately, ownFailure(live)));
            }
        }
    }

    /** No working service has changed yet. Dependencies that were created for the commands are removed, and {@link DependencyRepairs} stay. */
    private void cancel() {
        var unreached = new TreeMap<>(target.services());
        SortedSet<String> repairs = DependencyRepairs.recorded(release);
        Instant began = release.revision().at();
        for (Service live : release.services().toList()) {
            SpecKey key = release.key(live.id()).orElseThrow();
            SpecKey before = target.specOf(live.id()).orElse(null);
            String name = draft.shortName(live.name());
            if (before == null) {
                if (!live.createdAt().isBefore(began)) {
                    actions.add(new Remove(live, true, Optional.empty()));
                }
            } else if (repairs.contains(live.name()) && DependencyRepairs.isApplied(state, live, key)) {
                unreached.remove(name);
                actions.add(new KeepRepair(live));
            } else if (!live.updatedAt().isBefore(began)
                    && live.spec().equals(key)
                    && PreDeployDependencies.isNew(release, key)) {
                unreached.remove(name);
                actions.add(
                        takesOthersStorage(live, before)
                                ? new Restore(live, before, state.spec(before), policy.cause(), false, Optional.empty())
                                : new Unreached(name, key));
            }
        }
        unreached.forEach((name, key) -> actions.add(new Unreached(name, key)));
    }

    /** Whether a dependency that was updated early now writes storage that another service writes in the target. */
    private boolean takesOthersStorage(Service live, SpecKey before) {
        var slot = new Slot.Replica(1);
        return WrittenStorage.of(state.spec(live), slot).stream()
                .filter(storage -> !storage.isWrittenBy(state.spec(before), slot))
                .anyMatch(storage -> target.services().values().stream()
                        .anyMatch(key -> storage.isWrittenBy(state.spec(key), slot)));
    }
}
