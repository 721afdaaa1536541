package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.release.Passwords;
import io.stackctl.release.SecretChanges;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Carries the secrets that a stack has now over to the specs and the revision that a rollback restores. */
final class CurrentSecrets {
    private final PlanDraft draft;
    private final BiPredicate<String, String> restored;

    /** {@code restored} takes the names of a service and of a secret or password variable, and says whether the earlier value returns. */
    CurrentSecrets(PlanDraft draft, BiPredicate<String, String> restored) {
        this.draft = draft;
        this.restored = restored;
    }

    /** Returns the stored spec with the secrets and passwords that a rollback to it gives the service. */
    ServiceSpec applyTo(ServiceSpec stored) {
        List<FileReference> secrets = stored.container().secrets().stream()
                .map(secret -> restored.test(stored.name(), secret.name())
                        ? secret
                        : successor(draft, stored.name(), secret).orElse(secret))
                .toList();
        SortedMap<String, String> passwords = currentPasswords(draft, stored);
        passwords.keySet().removeIf(name -> restored.test(stored.name(), name));
        return Passwords.with(
                secrets.equals(stored.container().secrets())
                        ? stored
                        : stored.withContainer(stored.container()
                                .withFiles(secrets, stored.container().configs())),
                passwords);
    }

    /** The values that the service has now in place of the spec's passwords. */
    static SortedMap<String, String> currentPasswords(PlanDraft draft, ServiceSpec spec) {
        return draft.liveService(spec.name())
                .map(live -> Passwords.replaced(spec, draft.state().spec(live)))
                .orElseGet(TreeMap::new);
    }

    /** The secret that the service would mount in place of the given one; empty if that is still current. */
    static Optional<FileReference> successor(PlanDraft draft, String service, FileReference secret) {
        Optional<ServiceSpec> live = draft.liveService(service).map(draft.state()::spec);
        if (live.filter(spec -> SecretChanges.mounts(spec, secret)).isPresent()) {
            return Optional.empty();
        }
        return live.flatMap(spec -> SecretChanges.successor(spec, secret))
                .or(() -> draft.revision().flatMap(current -> successorIn(draft.state(), current, secret)));
    }

    /** The revision's own secret of the same name, if it has another value. */
    static Optional<FileReference> successorIn(ClusterState state, StackRevision revision, FileReference secret) {
        return secretsOf(state, revision)
                .filter(stored -> stored.name().equals(secret.name()))
                .map(stored -> secret.pinned(stored.version()))
                .filter(pinned -> !pinned.equals(secret))
                .findFirst();
    }

    /** The secrets of the revision that restores {@code target}: its own, unless the planned specs keep a current one. */
    static List<SecretId> ofRestoringRevision(PlanDraft draft, StackRevision target) {
        ClusterState after = draft.state().with(draft.changes);
        List<FileReference> mounted = draft.services.values().stream()
                .flatMap(key -> after.specs().get(key).stream())
                .flatMap(spec -> spec.container().secrets().stream())
                .toList();
        List<StoredSecret> kept = draft.revision().stream()
                .flatMap(current -> secretsOf(after, current))
                .filter(secret -> !target.secrets().contains(secret.id()) && isAmong(mounted, secret))
                .toList();
        Stream<StoredSecret> restored = secretsOf(after, target)
                .filter(secret -> kept.stream().noneMatch(other -> other.name().equals(secret.name())));
        return Stream.concat(restored, kept.stream()).map(StoredSecret::id).toList();
    }

    private static boolean isAmong(List<FileReference> files, StoredSecret secret) {
        return files.stream()
                .anyMatch(file ->
                        file.name().equals(secret.name()) && file.version().equals(Optional.of(secret.version())));
    }

    private static Stream<StoredSecret> secretsOf(ClusterState state, StackRevision revision) {
        return revision.secrets().stream().flatMap(id -> state.secrets().get(id).stream());
    }
}
