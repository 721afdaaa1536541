package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records a rollback as a new revision of its stack, and says what it could not restore. */
final class RestoringRevision {
    private static final int MAX_LISTED_UNRESTORED = 10;
    private static final int MAX_LISTED_LOSSES = 10;

    private final PlanDraft draft;
    private final ClusterState state;
    private final TreeSet<String> keptVolumes = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final List<SpecKey> keptSpecs = new ArrayList<>();
    private final List<ServiceSpec> requestedSpecs = new ArrayList<>();

    RestoringRevision(PlanDraft draft) {
        this.draft = draft;
        this.state = draft.state();
    }

    /** Adds a sentence about what is not restored to the revision's message and the plan's warnings. */
    void note(String text) {
        notes.add(text);
    }

    /** The service keeps its current spec, so the revision needs that spec's networks. */
    void keeps(Service live) {
        keptSpecs.add(live.spec());
    }

    /** Returns the spec with the drivers that its volumes have now, and notes those that differ. */
    ServiceSpec withCurrentDrivers(ServiceSpec wanted) {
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

    /** Adds the revision to the draft, and returns the plan. */
    StackPlan add(Stack stack, StackRevision target, RollbackPolicy policy) {
        boolean cancels = policy.scope() == RollbackPolicy.Scope.PREPARATION;
        // After a cancellation, an unfinished target continues with its own failure action.
        Optional<StackRevision.OnFailure> onFailure =
                target.onFailure().filter(_ -> cancels && target.result() != StackRevision.Result.SETTLED);
        String note = cancels || policy.isRequested() ? "" : dataLossNote();
        List<Hazard> hazards = policy.scope() == RollbackPolicy.Scope.STACK
                ? RestoredSecrets.ofStack(draft, stack, target, policy)
                : List.of();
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
                context.now(),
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
        draft.changes.add(new Change.PutStack(Revisions.withRestoring(state, stack, revision)));
        if (policy.isRequested()) {
            DeployRecords.afterRollback(draft, revision).ifPresent(draft.changes::add);
        }
        var warnings = new ArrayList<>(warnings(stack, target));
        if (!automatic) {
            ClusterState after = state.with(draft.changes);
            warnings.addAll(ChangeWarnings.of(draft, after, requestedSpecs));
            List<PlanStep> previewed = Previews.steps(draft, after);
            draft.steps.clear();
            draft.steps.addAll(previewed);
        }
        warnings.addAll(unrestored);
        KeptLabels.warning(state, target).ifPresent(warnings::add);
        return RevisionChecks.plan(draft, from, from + 1, warnings).withHazards(hazards);
    }

    /**
     * No client sees the plan of an automatic rollback, so the history message lists the volumes that keep data written
     * by the failed release.
     */
    private String dataLossNote() {
        var losses = DataLosses.of(draft);
        int omitted = losses.size() - MAX_LISTED_LOSSES;
        return losses.stream()
                        .limit(MAX_LISTED_LOSSES)
                        .map(loss ->
                                loss.subject() + ": data that the release wrote remains in volume " + loss.volume())
                        .collect(Collectors.joining("; "))
                + (omitted > 0 ? "; and " + omitted + " more" : "");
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

    /** Names what may surprise the operator. */
    private List<String> warnings(Stack stack, StackRevision target) {
        var warnings = new ArrayList<String>();
        StackRevision current = stack.revisions().getLast();
        warnings.addAll(OverriddenChanges.warnings(draft));
        warnings.addAll(VirtualIpWarnings.notRestored(draft));
        if (current.awaitsPreDeploy()
                && target.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            warnings.add("revision %d has not converged either; to leave it too, run: stackctl rollback %s"
                    .formatted(target.number(), stack.name()));
        }
        for (PlannedService planned : draft.planned) {
            if (undoesKeptUpdate(planned, current, target)) {
                warnings.add(
                        "revision %d kept an update of service %s when it returned to revision %d; this undoes that update"
                                .formatted(current.number(), planned.spec().name(), target.number()));
            }
        }
        return warnings;
    }

    /** Whether the current revision restored the same target, except for this service, which a canceled release repaired. */
    private static boolean undoesKeptUpdate(PlannedService planned, StackRevision current, StackRevision target) {
        Optional<SpecKey> kept = current.specOf(planned.after().id());
        Optional<SpecKey> restored = target.specOf(planned.after().id());
        return current.restores().equals(Optional.of(target.number()))
                && !(current.origin() instanceof RevisionOrigin.ManualChange)
                && planned.replacesTasks()
                && kept.equals(planned.before().map(Service::spec))
                && restored.isPresent()
                && !restored.equals(kept);
    }
}
