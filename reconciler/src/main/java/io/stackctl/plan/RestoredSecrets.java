package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Passwords;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.SecretChanges;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the replaced secrets and password variables that a rollback brings back. If the replacement had converged, that is a hazard: the old value
 * may have leaked, but the restored version may not work with the new one.
 */
final class RestoredSecrets {
    /** A secret or a password variable whose earlier value the service gets back. */
    private sealed interface Restored {
        PlannedService service();

        String name();

        /** Whether the spec has that earlier value. */
        boolean isIn(ServiceSpec spec);

        /** Whether the revision, in which the service has {@code spec}, has another value in its place. */
        boolean isReplacedIn(ClusterState state, StackRevision revision, Optional<ServiceSpec> spec);
    }

    private record Secret(PlannedService service, FileReference secret) implements Restored {
        @Override
        public String name() {
            return secret.name();
        }

        @Override
        public boolean isIn(ServiceSpec spec) {
            return SecretChanges.mounts(spec, secret);
        }

        @Override
        public boolean isReplacedIn(ClusterState state, StackRevision revision, Optional<ServiceSpec> spec) {
            return spec.flatMap(later -> SecretChanges.successor(later, secret))
                    .or(() -> CurrentSecrets.successorIn(state, revision, secret))
                    .isPresent();
        }
    }

    private record Password(PlannedService service, String name) implements Restored {
        @Override
        public boolean isIn(ServiceSpec spec) {
            return Passwords.of(spec).containsKey(name)
                    && !Passwords.replaced(service.spec(), spec).containsKey(name);
        }

        @Override
        public boolean isReplacedIn(ClusterState state, StackRevision revision, Optional<ServiceSpec> spec) {
            return spec.filter(
                            later -> Passwords.replaced(service.spec(), later).containsKey(name))
                    .isPresent();
        }
    }

    private RestoredSecrets() {}

    /** Names every secret that the planned rollback returns to an earlier value, whether or not that is a hazard. */
    static Optional<String> note(PlanDraft draft) {
        return SecretChanges.restoredNote(restored(draft).map(Restored::name).toList());
    }

    /** The hazards of returning a whole stack to {@code target}. */
    static List<Hazard> ofStack(PlanDraft draft, Stack stack, StackRevision target, RollbackPolicy policy) {
        Stream<String> names = restored(draft)
                .filter(found -> isReplacedByRelease(draft.state(), stack, target, found)
                        || isReplacedByUpdate(draft.state(), stack, found))
                .map(Restored::name);
        String pending = draft.options().allowPending() ? " --allow-pending" : "";
        // A number would no longer spare upgraded data.
        String to = policy.caution() == RollbackPolicy.Caution.ALL_DATA ? "previous" : String.valueOf(target.number());
        return hazards(names, "stackctl rollback --to " + to + pending, stack.name());
    }

    /** The hazards of returning one service to an earlier spec. */
    static List<Hazard> ofService(ClusterState state, Service live, ServiceSpec restored) {
        boolean inUnfinishedRelease = Release.of(state, live)
                .filter(release -> release.revision().result() != StackRevision.Result.SETTLED
                        && release.controlsRolloutOf(live)
                        && release.changes(live.id()))
                .isPresent();
        return live.progress() instanceof Progress.Settled && !inUnfinishedRelease
                ? hazards(SecretChanges.replaced(restored, state.spec(live)), "stackctl service rollback", live.name())
                : List.of();
    }

    private static Stream<Restored> restored(PlanDraft draft) {
        return draft.planned.stream()
                .filter(PlannedService::rollsBack)
                .flatMap(service -> Stream.<Restored>concat(
                        service.spec().container().secrets().stream()
                                .filter(secret -> CurrentSecrets.successor(
                                                draft, service.spec().name(), secret)
                                        .isPresent())
                                .map(secret -> new Secret(service, secret)),
                        CurrentSecrets.currentPasswords(draft, service.spec()).keySet().stream()
                                .map(name -> new Password(service, name))));
    }

    /** A value that the last converged revision uses again does not count. */
    private static boolean isReplacedByRelease(ClusterState state, Stack stack, StackRevision target, Restored found) {
        boolean inUse = AcceptedRevisions.last(stack.revisions())
                .flatMap(accepted -> specIn(state, accepted, found))
                .filter(found::isIn)
                .isPresent();
        long restoredDeploy = Rollbacks.source(stack, target);
        return !inUse
                && stack.revisions().stream()
                        .filter(revision -> revision.result() == StackRevision.Result.SETTLED
                                && (Rollbacks.source(stack, revision) > restoredDeploy
                                        || (revision.number() > target.number()
                                                && revision.origin().rollback().isPresent())))
                        .anyMatch(later -> found.isReplacedIn(state, later, specIn(state, later, found)));
    }

    /** Whether a converged {@code service update} has replaced the secret since the current revision. */
    private static boolean isReplacedByUpdate(ClusterState state, Stack stack, Restored found) {
        boolean settled = found.service()
                .before()
                .filter(live -> live.progress() instanceof Progress.Settled)
                .isPresent();
        return settled
                && specIn(state, stack.revisions().getLast(), found)
                        .filter(found::isIn)
                        .isPresent();
    }

    private static Optional<ServiceSpec> specIn(ClusterState state, StackRevision revision, Restored found) {
        return revision.services().values().stream()
                .map(state::spec)
                .filter(spec -> spec.name().equals(found.service().spec().name()))
                .findFirst();
    }

    /** Both commands cover all the secrets, so only the last hazard that a refusal describes has them. */
    private static List<Hazard> hazards(Stream<String> secrets, String command, String subject) {
        var hazards = new ArrayList<Hazard>();
        for (String name : secrets.collect(Collectors.toCollection(TreeSet::new))) {
            String harm = "secret " + name
                    + " would return to a value that was replaced, and that may have leaked or been revoked";
            hazards.add(new Hazard(Hazard.Kind.SECRET, name, harm, List.of()));
        }
        if (!hazards.isEmpty()) {
            int index = Math.min(hazards.size(), HazardText.MAX_DESCRIBED) - 1;
            Hazard last = hazards.get(index);
            List<String> commands = List.of(
                    "To keep the current secrets, run: " + command + " --keep-secrets " + subject,
                    "To restore the earlier ones, run: " + command + " " + HazardText.options(hazards) + " " + subject);
            hazards.set(index, new Hazard(last.kind(), last.subject(), last.harm(), commands));
        }
        return hazards;
    }
}
