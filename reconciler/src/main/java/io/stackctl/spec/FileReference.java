package io.stackctl.spec;

import java.util.Optional;

/**
 * A secret or config that is mounted as a file in a service's tasks.
 *
 * @param name the name of the secret or config in the cluster
 * @param version the content version; empty until the planner resolves the name to a specific version
 * @param target the file's path: absolute, or relative to {@code /run/secrets} (secrets) or {@code /} (configs)
 * @param mode the permission bits, such as 0444
 */
public record FileReference(
        String name, Optional<ContentVersion> version, String target, String uid, String gid, int mode) {
    public FileReference pinned(ContentVersion content) {
        return new FileReference(name, Optional.of(content), target, uid, gid, mode);
    }
}
