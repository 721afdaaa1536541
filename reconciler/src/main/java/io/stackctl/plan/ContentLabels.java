package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Plans label changes, the only change that a secret or config allows. Tasks do not see these labels. */
public final class ContentLabels {
    private ContentLabels() {}

    /** {@code id} must be the full ID. Returns no changes if the object already has these labels. */
    public static ContentPlans.Outcome plan(
            ClusterState state, ObjectKind kind, String id, SortedMap<String, String> labels) {
        var found =
                ContentRow.live(state, kind).filter(row -> row.id().equals(id)).findFirst();
        if (found.isEmpty()) {
            return new ContentPlans.Outcome.Refused(new Refusal.Unknown(new Subject(kind, id), Optional.empty()));
        }
        var row = found.get();
        return new ContentPlans.Outcome.Accepted(
                id, row.name(), row.labels().equals(labels) ? List.of() : List.of(change(state, row, labels)));
    }

    private static Change change(ClusterState state, ContentRow row, SortedMap<String, String> labels) {
        return row.kind() == ObjectKind.SECRET
                ? new Change.PutSecret(state.secrets()
                        .get(new SecretId(row.id()))
                        .orElseThrow()
                        .with(labels))
                : new Change.PutConfig(state.configs()
                        .get(new ConfigId(row.id()))
                        .orElseThrow()
                        .with(labels));
    }
}
