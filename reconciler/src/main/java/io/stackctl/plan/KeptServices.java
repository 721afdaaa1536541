package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.mount.Mount;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.rollout.MigratedSchema;
import io.stackctl.rollout.UpdateOrder;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The services that keep their new definitions when the rest of a release is undone, each with the reason. */
final class KeptServices {
    private static final int MAX_EXPLAINED = 5;

    /** Why a service keeps its new definition. */
    sealed interface Reason {
        record Upgraded(String storage) implements Reason {}

        record UpgradedByOther(String writer, String storage) implements Reason {}

        record Pauses() implements Reason {}

        record HasRun(boolean isNew) implements Reason {}

        /** A migration has completed, and the old version cannot be tried beside the serving one. */
        record Migrated() implements Reason {}

        record NeededBy(String dependent) implements Reason {}

        default boolean protectsData() {
            return this instanceof Upgraded || this instanceof UpgradedByOther;
        }

        default String text(boolean plural) {
            String it = plural ? "them" : "it";
            String its = plural ? "their" : "its";
            return switch (this) {
                case Upgraded(var storage) ->
                    (plural ? "their new images" : "its new image") + " may have upgraded the files in " + storage;
                case UpgradedByOther(var writer, var storage) ->
                    "the new image of " + writer + " may have upgraded the files in " + storage;
                case Pauses _ -> its + " failure_action is pause";
                case HasRun(boolean isNew) ->
                    isNew
                            ? (plural ? "they have" : "it has") + " already started"
                            : "a rollback would run " + it + " again";
                case Migrated _ ->
                    "a migration has run, and " + its + " old version cannot be tried beside the serving one";
                case NeededBy(var dependent) -> dependent + " depends on " + it;
            };
        }
    }

    private final Release release;
    private final ClusterState state;
    private final StackRevision target;
    private final UpgradedStorage upgraded;

    /** By the service's full name. */
    private final SortedMap<String, Reason> reasons = new TreeMap<>();

    private final boolean ignoresFailureAction;
    private boolean preventsUndo;

    private KeptServices(Release release, StackRevision target, RollbackPolicy policy, boolean presumesUnwritten) {
        this.release = release;
        this.state = release.cluster();
        this.target = target;
        this.ignoresFailureAction = policy.caution() == RollbackPolicy.Caution.ALL_DATA;
        this.upgraded = new UpgradedStorage(state, target, presumesUnwritten);
        if (policy.caution() != RollbackPolicy.Caution.NONE) {
            Optional<DefaultRollback> unasked = policy.defaultRollback(release);
            keepUpgradedData();
            unasked.ifPresent(this::keepUnasked);
            if (!policy.isRequested()) {
                var migrated = new MigratedSchema(state, release.stack(), release.revision(), target);
                release.services()
                        .filter(live ->
                                changes(live) && !isNew(live) && migrated.needsTrial(live) && !canTry(live, migrated))
                        .forEach(live -> keep(live, new Reason.Migrated()));
            }
            keepRelated(unasked);
        }
    }

    static KeptServices of(Release release, StackRevision target, RollbackPolicy policy) {
        return new KeptServices(release, target, policy, false);
    }

    /** The live tasks that alone keep their services from the automatic rollback, although they have written nothing so far. */
    static List<Task> undecidedWriters(Release release, RollbackPolicy policy) {
        var hoped = new KeptServices(release, release.rollbackTarget().orElseThrow(), policy, true);
        return hoped.upgraded.presumedUnwritten().stream()
                .filter(task -> !hoped.preventsUndo
                        && release.service(task.service())
                                .filter(hoped::contains)
                                .isEmpty())
                .toList();
    }

    private void keepUnasked(DefaultRollback rollback) {
        for (Service live : release.services().toList()) {
            ServiceSpec spec = state.spec(live);
            boolean changed = changes(live);
            if (!changed && Release.failure(live).isEmpty()) {
                continue;
            }
            if (changed && !release.usesDefaultAction(spec) && spec.update().onFailure() == Rollout.OnFailure.PAUSE) {
                keep(live, new Reason.Pauses());
            } else if (rollback.runsOnce(live) && rollback.hasBegun(live)) {
                keep(live, new Reason.HasRun(isNew(live)));
            }
        }
    }

    /** The trial must leave the serving tasks all that they need, in case they have to stay. */
    private boolean canTry(Service live, MigratedSchema migrated) {
        ServiceSpec spec = state.spec(live);
        ServiceSpec earlier = state.spec(target.specOf(live.id()).orElseThrow());
        var rollback = new Progress.RolledBack(
                new RolloutCause.RollbackRequested(Optional.empty()),
                release.revision().at());
        return earlier.mode().equals(spec.mode())
                && earlier.ports().equals(spec.ports())
                && earlier.networks().equals(spec.networks())
                && dependencies(release, live).stream().noneMatch(this::isNew)
                && migrated.protectedTasks(live)
                        .allMatch(task ->
                                UpdateOrder.startsFirst(state, live.with(rollback), earlier, task, earlier.rollback()));
    }

    /** The current revision may itself be a rollback, so this compares with the target. */
    private boolean changes(Service live) {
        return !target.specOf(live.id()).equals(release.key(live.id()));
    }

    private void keepUpgradedData() {
        List<ServiceSpec> dropped = target.services().values().stream()
                .filter(key -> release.key(key.service()).isEmpty())
                .map(state::spec)
                .toList();
        for (Service live : release.services().filter(this::isProtected).toList()) {
            target.specOf(live.id()).map(state::spec).ifPresent(earlier -> keepIfUpgraded(live, earlier));
            // After a rename or a change of mode, the undo would hand the data back to the former service.
            for (ServiceSpec former : isNew(live) ? dropped : List.<ServiceSpec>of()) {
                preventsUndo |= keepIfUpgraded(live, former);
            }
        }
    }

    /** Whether the release changes the service, and nobody has allowed its old image to return to its data. */
    private boolean isProtected(Service live) {
        ServiceSpec spec = state.spec(live);
        return changes(live)
                && (ignoresFailureAction
                        || release.usesDefaultAction(spec)
                        || (release.requestedAction(spec) != Rollout.OnFailure.ROLLBACK && !isFromDockerClient()));
    }

    /** Docker's clients keep swarm's behavior. A {@code service update} follows the release that it has joined. */
    private boolean isFromDockerClient() {
        return release.stack().revisions().reversed().stream()
                .map(StackRevision::origin)
                .filter(origin -> !(origin instanceof RevisionOrigin.ManualChange))
                .limit(1)
                .anyMatch(RevisionOrigin.DockerApi.class::isInstance);
    }

    private boolean keepIfUpgraded(Service live, ServiceSpec earlier) {
        Optional<Mount> storage = upgraded.of(live, earlier);
        storage.ifPresent(mount -> keep(live, new Reason.Upgraded(mount.description())));

        return storage.isPresent();
    }

    /** Each kept service may need further ones. Every pass but the last adds a service, so the loop ends. */
    private void keepRelated(Optional<DefaultRollback> rollback) {
        int before;
        do {
            before = reasons.size();
            keepDependencies(rollback);
            keepSharedData(rollback);
        } while (reasons.size() > before);
    }

    /**
     * Keeps the services whose files another service may have upgraded: a kept one, a dependency, or one with the same
     * new image. A job or migration needs no such protection from the default rollback, which does not run its old version.
     */
    private void keepSharedData(Optional<DefaultRollback> rollback) {
        List<Service> changed = release.services().filter(live -> changes(live)).toList();
        for (Service live : changed) {
            ServiceSpec earlier = target.specOf(live.id()).map(state::spec).orElse(null);
            if (earlier == null
                    || contains(live)
                    || !isProtected(live)
                    || UpgradedStorage.hasSameImage(state.spec(live), earlier)
                    || rollback.filter(found -> found.runsOnce(live)).isPresent()) {
                continue;
            }
            for (Service writer : changed) {
                if (contains(writer) || (isProtected(writer) && upgradesFor(writer, live))) {
                    upgraded.sharedWith(writer, earlier).ifPresent(storage -> {
                        keep(live, new Reason.UpgradedByOther(writer.name(), storage.description()));
                    });
                }
            }
        }
    }

    private boolean upgradesFor(Service writer, Service live) {
        return UpgradedStorage.hasSameImage(state.spec(writer), state.spec(live))
                || dependencies(release, live).contains(writer);
    }

    /** A kept definition must neither lose a service that the release has added for it, nor skip its migration. */
    private void keepDependencies(Optional<DefaultRollback> rollback) {
        for (Service kept : release.services().filter(this::contains).toList()) {
            for (Service needed : dependencies(release, kept)) {
                boolean migrates = changes(needed)
                        && rollback.filter(found -> found.runsOnce(needed) && !found.hasBegun(kept))
                                .isPresent();
                if (isNew(needed) || migrates) {
                    keep(needed, new Reason.NeededBy(kept.name()));
                }
            }
        }
    }

    /** The direct and indirect dependencies of a service in the release. */
    static List<Service> dependencies(Release release, Service service) {
        var found = new ArrayList<Service>();
        var visited = new TreeSet<String>();
        var queue = new ArrayDeque<>(List.of(service));
        while (!queue.isEmpty()) {
            List<Service> direct = release.cluster().spec(queue.remove()).dependencies().stream()
                    .flatMap(dependencies -> dependencies.on().keySet().stream())
                    .filter(visited::add)
                    .flatMap(name ->
                            Optional.ofNullable(release.revision().services().get(name)).stream())
                    .flatMap(key -> release.service(key.service()).stream())
                    .toList();
            found.addAll(direct);
            queue.addAll(direct);
        }
        return found;
    }

    private boolean isNew(Service live) {
        return target.specOf(live.id()).isEmpty();
    }

    private void keep(Service live, Reason reason) {
        reasons.putIfAbsent(live.name(), reason);
    }

    Optional<Reason> reason(Service live) {
        return Optional.ofNullable(reasons.get(live.name()));
    }

    boolean contains(Service live) {
        return reasons.containsKey(live.name());
    }

    boolean protectsData() {
        return reasons.values().stream().anyMatch(Reason::protectsData);
    }

    boolean isEmpty() {
        return reasons.isEmpty();
    }

    /** Whether the rest of the release cannot be undone without the kept services. */
    boolean preventsUndo() {
        return preventsUndo;
    }

    /** Says why the services are kept, and how to roll them back. */
    Refusal.Declined explanation() {
        var byReason = new TreeMap<Reason, List<String>>(Comparator.comparing(reason -> reason.text(false)));
        reasons.forEach((name, reason) ->
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(name));
        String text = byReason.entrySet().stream()
                        .limit(MAX_EXPLAINED)
                        .map(group -> notRolledBack(
                                group.getValue(),
                                group.getKey().text(group.getValue().size() > 1)))
                        .collect(Collectors.joining("; "))
                + (byReason.size() > MAX_EXPLAINED ? "; other services are not rolled back either" : "");
        String command = Rollbacks.command(release.stack(), target);
        if (protectsData()) {
            return new Refusal.Declined(
                    text + "; x-concurrent: true on the mount would allow that",
                    Optional.of(
                            new Refusal.Declined.Alternative("If the old image can use those files, run", command)));
        }
        return new Refusal.Declined(
                text,
                Optional.of(new Refusal.Declined.Alternative("If it can use the new schema, run", command))
                        .filter(_ -> reasons.containsValue(new Reason.Migrated())));
    }

    static String notRolledBack(List<String> services, String reason) {
        return subject(services) + (services.size() == 1 ? " is" : " are") + " not rolled back, because " + reason;
    }

    /** Names the first few services, as the subject of a sentence. */
    static String subject(List<String> services) {
        int omitted = services.size() - MAX_EXPLAINED;
        return (services.size() == 1 ? "service " : "services ")
                + services.stream().limit(MAX_EXPLAINED).collect(Collectors.joining(", "))
                + (omitted > 0 ? " and " + omitted + " more" : "");
    }
}
