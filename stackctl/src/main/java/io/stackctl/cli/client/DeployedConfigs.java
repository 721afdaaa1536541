package io.stackctl.cli.client;

import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.Optional;

/** Reads a particular version of a config with the call of {@code config inspect}. */
public final class DeployedConfigs {
    private DeployedConfigs() {}

    /** Returns the config with its content. {@code version} may be abbreviated, as in a plan. */
    public static Optional<StoredContent> find(ClusterClient client, String name, String version)
            throws ClusterException, InterruptedException {
        var newest = find(client, name, version, List.of(name));
        if (newest.isPresent()) {
            return newest;
        }
        // After a rollback, the deployed version is not the newest. Only the full list has its ID, but omits archives.
        var listed = find(client, name, version, List.of());
        return listed.filter(config -> ArchiveConfigs.isArchive(new ContentVersion(config.version())))
                        .isPresent()
                ? find(client, name, version, List.of(listed.orElseThrow().id()))
                : listed;
    }

    private static Optional<StoredContent> find(
            ClusterClient client, String name, String version, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        return client.contents(ContentKind.CONFIG, namesOrIds).contents().stream()
                .filter(config -> config.name().equals(name))
                .filter(config -> config.version().startsWith(version)
                        || config.version().startsWith(ArchiveConfigs.DRIVER + ":" + version))
                .findFirst();
    }
}
