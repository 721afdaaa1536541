package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DeployRecord;
import java.util.List;

/**
 * What a client needs from a stack's {@link DeployRecord}.
 *
 * @param volumes some of the stack's volumes
 * @param commits the commits that the stack's repositories had deployed when it was removed
 */
public record RememberedDeploys(
        String stack, List<DeployRecord.Source> sources, List<String> volumes, List<String> commits) {
    private static final int MAX_VOLUMES = 20;

    public RememberedDeploys {
        sources = List.copyOf(sources);
        volumes = List.copyOf(volumes);
        commits = List.copyOf(commits);
    }

    public static RememberedDeploys of(ClusterState state, DeployRecord record) {
        List<String> commits = record.removed().stream()
                .flatMap(removed -> removed.repositories().stream())
                .flatMap(repository -> repository.commit().stream())
                .toList();
        return new RememberedDeploys(
                record.stack(),
                record.sources(),
                record.volumes(state).limit(MAX_VOLUMES).toList(),
                commits);
    }
}
