package io.stackctl.cluster;

import java.util.List;
import java.util.Optional;

/**
 * A Git repository that deploys some of a stack's services.
 *
 * @param remotes the names by which its clones know it, as {@code HOST/PATH}; never empty, and without credentials
 * @param commit the commit that it last deployed, by which a fork is recognized
 * @param services the full names of its services
 */
public record SourceRepository(List<String> remotes, Optional<String> commit, List<String> services) {
    public SourceRepository {
        remotes = List.copyOf(remotes);
        services = List.copyOf(services);
    }
}
