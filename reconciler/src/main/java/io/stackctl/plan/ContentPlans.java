package io.stackctl.plan;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Plans the creation and removal of individual secrets and configs, outside a deploy. */
public final class ContentPlans {
    /** The result of a request. */
    public sealed interface Outcome {
        /** {@code id} and {@code name} identify the created or removed object. */
        record Accepted(String id, String name, List<Change> changes) implements Outcome {
            public Accepted {
                changes = List.copyOf(changes);
            }
        }

        record Refused(Refusal why) implements Outcome {}
    }

    private ContentPlans() {}

    /** {@code content} is encrypted for a secret and plain for a config. */
    public static Outcome create(
            ClusterState state,
            ObjectKind kind,
            String name,
            SortedMap<String, String> labels,
            ContentVersion version,
            Bytes content,
            PlanContext context) {
        var existing = ContentRow.named(state, kind, name);
        if (!existing.isEmpty()) {
            return new Outcome.Refused(new Refusal.AlreadyExists(
                    new Subject(kind, name),
                    Owners.name(state, existing.getLast().stack())));
        }
        var id = context.ids().next();
        var change = kind == ObjectKind.SECRET
                ? new Change.PutSecret(new StoredSecret(
                        new SecretId(id), Optional.empty(), name, version, labels, content, context.now()))
                : new Change.PutConfig(new StoredConfig(
                        new ConfigId(id), Optional.empty(), name, version, labels, content, context.now()));
        return new Outcome.Accepted(id, name, List.of(change));
    }

    /**
     * {@code nameOrId} is the full ID, the name, or a unique ID prefix. {@code stepwise} is true if Docker's CLI is
     * removing a stack object by object. In that case, the revisions of a stack that has no services left do not block
     * the removal.
     */
    public static Outcome remove(ClusterState state, ObjectKind kind, String nameOrId, boolean stepwise) {
        var found = find(state, kind, nameOrId);
        if (found.isEmpty()) {
            var known = ContentRow.live(state, kind).map(ContentRow::name);
            return new Outcome.Refused(new Refusal.Unknown(new Subject(kind, nameOrId), Nearest.to(nameOrId, known)));
        }
        var row = found.get();
        var users = ObjectUsage.of(state).ofSecretOrConfig(kind, row.name(), Optional.of(row.version()));
        if (!users.isEmpty()) {
            return new Outcome.Refused(new Refusal.InUse(row.subject(), users));
        }
        return checkRevisions(state, row, stepwise)
                .<Outcome>map(Outcome.Refused::new)
                .orElseGet(() -> new Outcome.Accepted(
                        row.id(),
                        row.name(),
                        StackRemoval.withEmptyStack(state, row.stack().filter(_ -> stepwise), removal(row))));
    }

    /** Resolves a user-supplied reference. A name with several versions resolves to the newest. */
    static Optional<ContentRow> find(ClusterState state, ObjectKind kind, String nameOrId) {
        var byId = ContentRow.live(state, kind)
                .filter(row -> row.id().equals(nameOrId))
                .findFirst();
        var byName = ContentRow.named(state, kind, nameOrId);
        if (byId.isPresent() || !byName.isEmpty()) {
            return byId.or(() -> Optional.of(byName.getLast()));
        }
        var byPrefix = ContentRow.live(state, kind)
                .filter(row -> !nameOrId.isEmpty() && row.id().startsWith(nameOrId))
                .toList();
        return byPrefix.size() == 1 ? Optional.of(byPrefix.getFirst()) : Optional.empty();
    }

    private static Optional<Refusal> checkRevisions(ClusterState state, ContentRow row, boolean stepwise) {
        return row.stack()
                .flatMap(id -> state.stacks().get(id))
                .filter(stack -> !stepwise || StackRemoval.hasMembers(state, stack))
                .flatMap(stack -> stack.revisions().reversed().stream()
                        .filter(revision -> refers(revision, row))
                        .findFirst()
                        .map(revision -> neededByRevision(row, stack, revision)));
    }

    private static Refusal neededByRevision(ContentRow row, Stack stack, StackRevision revision) {
        return new Refusal.NeededByRevision(row.subject(), stack.name(), revision.number());
    }

    private static boolean refers(StackRevision revision, ContentRow row) {
        return row.kind() == ObjectKind.SECRET
                ? revision.secrets().contains(new SecretId(row.id()))
                : revision.configs().contains(new ConfigId(row.id()));
    }

    private static Change removal(ContentRow row) {
        return row.kind() == ObjectKind.SECRET
                ? new Change.RemoveSecret(new SecretId(row.id()))
                : new Change.RemoveConfig(new ConfigId(row.id()));
    }
}
