package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans updates of services to specs that are already stored: for a rollback, an abort, and the second half of a deploy
 * with pre-deploy commands. Its plans pass the same {@link ServiceChecks} as a deploy's. A deploy checks names and
 * references while it resolves the compose file. Stored specs are already resolved, so this class checks that their
 * names are still free and their references still exist.
 */
final class RevisionPlanner {
    private static final int MAX_LISTED_UNRESTORED = 10;

    final PlanDraft draft;

    private final ClusterState state;
    private final CreationOrder rolloutStart;
    private final Instant now;
    private final boolean keepsSecrets;
    private final Predicate<FileReference> restoresSecret;
    private final TreeSet<String> keptVolumes = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final List<SpecKey> keptSpecs = new ArrayList<>();
    private final List<ServiceSpec> requestedSpecs = new ArrayList<>();

    /**
     * {@code rolloutStart} is the Raft log position at which the planned rollouts begin; tasks created earlier do not
     * count toward them.
     */
    RevisionPlanner(PlanDraft draft, CreationOrder rolloutStart) {
        this(draft, rolloutStart, /* keepsSecrets= */ false);
    }

    /** With {@code keepsSecrets}, the restored specs get the secrets that their services have now. */
    RevisionPlanner(PlanDraft draft, CreationOrder rolloutStart, boolean keepsSecrets) {
        this(draft, rolloutStart, keepsSecrets, _ -> !keepsSecrets);
    }

    /** Only the secrets that {@code restoresSecret} accepts return to their earlier values. */
    RevisionPlanner(PlanDraft draft, CreationOrder rolloutStart, Predicate<FileReference> restoresSecret) {
        this(draft, rolloutStart, /* keepsSecrets= */ true, restoresSecret);
    }

    private RevisionPlanner(
            PlanDraft draft,
            CreationOrder rolloutStart,
            boolean keepsSecrets,
            Predicate<FileReference> restoresSecret) {
        this.restoresSecret = restoresSecret;
        this.keepsSecrets = keepsSecrets;
        this.draft = draft;
        this.state = draft.state();
        this.rolloutStart = rolloutStart;
        this.now = draft.context().now();
    }

    /** Rolls the service back to a stored spec, or to a new version if the result differs from the stored spec. */
    void rollBack(Service live, SpecKey key, ServiceSpec wanted, RolloutCause cause, boolean requested) {
        boolean start = starts(live, cause, requested);
        var spec = keepDrivers(withSecrets(wanted));
        var running = state.spec(live);
        boolean stored = key.service().equals(live.id()) && state.spec(key).equals(spec);
        var rolledBack = live.back(stored ? key.version() : draft.nextVersion(live), rollbackProgress(spec, cause), now)
                .withPorts(ServicePlanner.ports(live, running, spec));
        Service planned = start ? rolledBack.started(rolledBack.progress(), now) : rolledBack;
        draft.put(PlannedService.changed(state, live, planned, spec));
        draft.steps.add(
                start
                        ? ServiceStartStep.step(state, planned, running, spec)
                        : ServiceStartStep.changeStep(
                                state, planned, running, spec, EndedSlots.count(state, live, spec, now)));
    }

    /** Gives the service a stored spec without running it. */
    void restoreStopped(Service live, SpecKey key, ServiceSpec wanted, RolloutCause cause, StopCause stopCause) {
        var spec = keepDrivers(withSecrets(wanted));
        boolean stored = key.service().equals(live.id()) && state.spec(key).equals(spec);
        var ended = new Progress.RolledBack(cause, now);
        Service planned = live.back(stored ? key.version() : draft.nextVersion(live), ended, now)
                .withPorts(ServicePlanner.ports(live, state.spec(live), spec))
                .stopped(ended, now)
                .withStopCause(stopCause);
        draft.put(PlannedService.changed(state, live, planned, spec));
        notes.add(
                stopCause instanceof StopCause.ByUser
                        ? "service " + live.name() + " is stopped, as it was before the release"
                        : "service " + live.name()
                                + " is stopped until the next deploy, so that its old version does not run again");
    }

    /** Leaves the service as it is, and records its current spec in the restored revision. */
    void keepDefinition(Service live) {
        draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        keptSpecs.add(live.spec());
    }

    /** Adds a sentence about what is not restored to the revision's message and the plan's warnings. */
    void note(String text) {
        notes.add(text);
    }

    boolean keepsSecrets() {
        return keepsSecrets;
    }

    /** Returns the stored spec with the secrets that a rollback to it gives the service. */
    ServiceSpec withSecrets(ServiceSpec stored) {
        return keepsSecrets ? CurrentSecrets.applyTo(draft, stored, restoresSecret) : stored;
    }

    private ServiceSpec keepDrivers(ServiceSpec wanted) {
        requestedSpecs.add(wanted);
        var spec = VolumeDrivers.keepExisting(draft, wanted);
        List<MountSpec> requested = wanted.container().mounts();
        for (int index = 0; index < requested.size(); index++) {
            if (requested.get(index) instanceof MountSpec.Volume volume
                    && !volume.equals(spec.container().mounts().get(index))) {
                keptVolumes.add(volume.name().orElseThrow());
            }
        }
        return spec;
    }

    /** Whether the rollback starts a stopped service. One that a user has {@code requested} does so where a deploy would. */
    private boolean starts(Service live, RolloutCause cause, boolean requested) {
        if (live.stopCause() instanceof StopCause.LeftFile) {
            return LeftSchedules.returnsWith(live, cause);
        }
        return requested
                && live.stopped()
                && (!live.isStoppedByUser() || StoppedServices.isWhollyStopped(state, draft.stackId()));
    }

    /** Leaves the spec unchanged, but may start a stopped service. */
    void keep(Service live, RolloutCause cause, boolean requested) {
        if (starts(live, cause, requested)) {
            var spec = state.spec(live);
            Service planned = live.started(rollbackProgress(spec, cause), now);
            draft.put(PlannedService.changed(state, live, planned, spec));
            draft.steps.add(ServiceStartStep.step(state, planned, spec, spec));
        } else if (hasHandedOverStorage(live)) {
            var spec = state.spec(live);
            Service planned = live.with(rollbackProgress(spec, cause));
            draft.put(PlannedService.changed(state, live, planned, spec));
            draft.steps.add(ServiceStartStep.step(state, planned, spec, spec));
        } else {
            draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        }
    }

    /** Records the service's current spec in the restored revision, whose message then says so. */
    void keepRepair(Service live, long revision) {
        draft.services.put(draft.shortName(live.name()), live.spec());
        keptSpecs.add(live.spec());
        notes.add("service %s keeps its update from revision %d, because it was failing before"
                .formatted(live.name(), revision));
    }

    /**
     * Whether the service was being pruned and its tasks were stopped so that another service could write to its
     * storage. Restoring such a service needs a rollout, which monitors its tasks as they start again.
     */
    private boolean hasHandedOverStorage(Service live) {
        return draft.revision()
                        .filter(current -> Release.key(current, live.id()).isEmpty())
                        .isPresent()
                && !state.spec(live).mode().job()
                && !WrittenStorage.of(state.spec(live), new Slot.Replica(1)).isEmpty()
                && state.tasks()
                        .of(live.id())
                        .values()
                        .anyMatch(task ->
                                task.alive() && task.after().isPresent() && task.serving() instanceof Serving.Pending);
    }

    /** Recreates a removed service, with its previous registry credentials. */
    void recreate(SpecKey key, RolloutCause cause) {
        var spec = keepDrivers(withSecrets(state.spec(key)));
        var service = draft.newService(draft.newKey(), spec, rollbackProgress(spec, cause));
        draft.put(PlannedService.created(service, spec));
        copyRegistryCredentials(key.service(), service.id());
        draft.steps.add(
                new PlanStep.Create(new Subject(ObjectKind.SERVICE, spec.name()), TaskCounts.wanted(state, spec)));
    }

    /**
     * Copies a removed service's registry credentials to the service that replaces it. They need no re-encryption,
     * because they are bound to the service name, which is the same. The new service's own credentials are newer and
     * take precedence.
     */
    void copyRegistryCredentials(ServiceId from, ServiceId successor) {
        state.logins().get(from).filter(_ -> !from.equals(successor)).ifPresent(inherited -> {
            var registries = new TreeMap<>(inherited.registries());
            state.logins().get(successor).ifPresent(existing -> registries.putAll(existing.registries()));
            draft.changes.add(new Change.PutLogins(new ServiceLogins(successor, registries)));
        });
    }

    /**
     * Returns the stack's current service for a stored spec. If the service was recreated since, it is found by name.
     * Empty if there is none, or if its mode differs from the spec's.
     */
    Optional<Service> currentServiceFor(SpecKey key) {
        var spec = state.spec(key);
        return state.services()
                .get(key.service())
                .filter(service -> !service.removing())
                .or(() -> draft.liveService(spec.name()))
                .filter(service -> draft.owns(service.stack()) && !service.preDeploy())
                .filter(service ->
                        state.spec(service).mode().getClass().equals(spec.mode().getClass()));
    }

    /** The stack's services that the plan does not include. */
    List<Service> unplannedServices() {
        var planned = new TreeSet<ServiceId>();
        draft.planned.forEach(service -> planned.add(service.after().id()));
        return Owners.services(state, draft.stackId())
                .filter(service -> !planned.contains(service.id()))
                .toList();
    }

    /** Unless {@code immediately} is set, the service is pruned when the revision has settled. */
    void remove(Service live, boolean immediately) {
        if (immediately) {
            draft.changes.add(new Change.PutService(live.markedForRemoval(now)));
        }
        if (!live.preDeploy()) {
            draft.steps.add(new PlanStep.Remove(
                    Subject.of(live), (int) TaskCounts.live(state, live).count(), PlanStep.Remove.Reason.PRUNED));
        }
    }

    /** Runs all checks and returns their refusals. {@code revision} is the revision whose specs are planned. */
    List<Refusal> check(long revision) {
        var missing = new TreeSet<Subject>();
        var after = state.with(draft.changes);
        for (var planned : draft.planned) {
            if (planned.before().isEmpty()) {
                Owners.services(after)
                        .filter(other -> other.name().equals(planned.spec().name())
                                && !other.id().equals(planned.after().id()))
                        .forEach(other -> draft.refuseNameInUse(Subject.of(other), other.stack()));
            }
            if (planned.changesVersion()) {
                missing.addAll(References.missing(state, planned.spec()));
            }
        }
        missing.forEach(subject ->
                draft.refusals.add(new Refusal.RevisionNeeds(draft.spec().name(), revision, subject)));
        if (draft.refusals.isEmpty()) {
            ServiceChecks.run(draft);
        }
        return List.copyOf(draft.refusals);
    }

    /** Adds the revision that restores {@code target} with the planned services, and returns the plan. */
    Planned planRestore(Stack stack, StackRevision target, Optional<StackRevision.OnFailure> onFailure) {
        return planRestore(stack, target, onFailure, "");
    }

    /** {@code note} is appended to the revision's message. */
    Planned planRestore(Stack stack, StackRevision target, Optional<StackRevision.OnFailure> onFailure, String note) {
        var context = draft.context();
        long from = stack.current().map(StackRevision::number).orElse(0L);
        // An abort or automatic rollback must still end the release, so it names what it cannot restore.
        List<String> unrestored = Stream.of(
                        notes.stream(),
                        RecreatedNetworks.since(draft, target).stream().map(Refusal::message),
                        keptVolumes.stream()
                                .map(name -> "volume " + name
                                        + " keeps its current driver and options, because its data is in that storage"))
                .flatMap(parts -> parts)
                .toList();
        // Nobody waits for the warnings of an automatic rollback, which is planned during a tick.
        boolean automatic = context.origin() instanceof RevisionOrigin.AutomaticRollback;
        List<String> newAddresses = automatic ? VirtualIpWarnings.notRestored(draft) : List.of();
        Optional<String> secrets = RestoredSecrets.note(draft).filter(_ -> automatic);
        String allNotes = Stream.concat(
                        Stream.concat(Stream.of(note), secrets.stream()),
                        Stream.concat(unrestored.stream(), newAddresses.stream())
                                .limit(MAX_LISTED_UNRESTORED))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        String message = Stream.of(context.message(), allNotes)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        RevisionOrigin origin = context.origin() instanceof RevisionOrigin.AutomaticRollback rollback
                ? rollback.withNotes(allNotes)
                : context.origin();
        var revision = new StackRevision(
                from + 1,
                now,
                context.author(),
                message,
                target.gitRevision(),
                Optional.of(target.number()),
                RevisionServices.of(draft.services),
                networks(target),
                CurrentSecrets.ofRestoringRevision(draft, target),
                target.configs().stream().filter(state.configs()::contains).toList(),
                StackRevision.Result.ROLLING,
                onFailure,
                Optional.empty(),
                "",
                Optional.empty(),
                origin,
                InputRecords.afterRestore(draft, target),
                List.of());
        draft.changes.add(new Change.PutStack(Restoration.revised(state, stack, revision)));
        var warnings = new ArrayList<>(RollbackWarnings.of(draft, stack, target));
        if (!automatic) {
            ClusterState after = state.with(draft.changes);
            warnings.addAll(ChangeWarnings.of(draft, after, requestedSpecs));
            List<PlanStep> previewed = Previews.steps(draft, after);
            draft.steps.clear();
            draft.steps.addAll(previewed);
        }
        warnings.addAll(unrestored);
        KeptLabels.warning(state, target).ifPresent(warnings::add);
        return plan(from, from + 1, warnings);
    }

    Planned plan(long from, long to) {
        return plan(from, to, List.of());
    }

    Planned plan(long from, long to, List<String> warnings) {
        draft.steps.sort(Comparator.comparing(PlanStep::subject));
        return new Planned.Accepted(new StackPlan(
                draft.spec().name(),
                "",
                from,
                to,
                draft.steps,
                List.of(),
                PlacementPreview.NOTHING,
                warnings,
                draft.changes,
                to == from ? List.of() : DataLosses.of(draft),
                List.of(),
                List.of()));
    }

    /** The networks of the old revision and of kept definitions, and networks that have since replaced them under the same name. */
    private List<NetworkId> networks(StackRevision target) {
        var used = new TreeSet<String>();
        Stream.concat(target.services().values().stream(), keptSpecs.stream())
                .forEach(key -> state.spec(key).networks().forEach(attachment -> used.add(attachment.network())));
        return Owners.networks(state)
                .filter(network -> draft.owns(network.stack()))
                .filter(network -> target.networks().contains(network.id()) || used.contains(network.name()))
                .map(Network::id)
                .toList();
    }

    private Progress rollbackProgress(ServiceSpec spec, RolloutCause cause) {
        return new Progress.Rolling(
                Progress.Direction.BACK, now, rolloutStart, Optional.of(cause), TaskCounts.wanted(state, spec));
    }
}
