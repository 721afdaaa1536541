package io.stackctl.node.backup.agent;

import io.stackctl.backup.VolumeLines;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SwapObstacles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A bind-mounted host directory. The staged and the replaced data are beside it.
 *
 * @param hostPath as the services bind it
 * @param path as this process reaches it
 */
record DirectoryTarget(EngineVolumes engine, String hostPath, Path path) implements RestoreTarget {
    static DirectoryTarget of(EngineVolumes engine, String hostPath) throws IOException, RuntimeFailure {
        Path path = HostDirectoryVolumes.belowHostRoot(engine, hostPath);
        boolean exists = Files.exists(path, LinkOption.NOFOLLOW_LINKS);
        return new DirectoryTarget(engine, hostPath, exists ? HostDirectoryVolumes.locate(engine, hostPath) : path);
    }

    @Override
    public Optional<VolumeDirectory> find() {
        return Files.exists(path) ? Optional.of(new VolumeDirectory(path)) : Optional.empty();
    }

    @Override
    public Optional<String> swapObstacle() throws IOException {
        return SwapObstacles.of(path);
    }

    @Override
    public Path stagingDirectory() throws IOException {
        Files.createDirectories(parent());
        return sibling(".stackctl-staging");
    }

    @Override
    public List<EngineVolumes.MountingContainer> containers() throws RuntimeFailure {
        return engine.bindingContainers(hostPath);
    }

    @Override
    public void requireRoomToKeep() throws IOException {
        String prefix = sibling(VolumeLines.REPLACED_INFIX).toString();
        try (var siblings = Files.list(parent())) {
            if (siblings.filter(other -> other.toString().startsWith(prefix)).count()
                    >= BackupLimits.MAX_REPLACED_COPIES) {
                throw new IOException("the node already keeps " + BackupLimits.MAX_REPLACED_COPIES
                        + " directories named " + prefix + "*; delete some");
            }
        }
    }

    @Override
    public void fill(Fill fill) throws IOException {
        fill.into(new VolumeDirectory(path));
    }

    @Override
    public String replace(StagedCopy staged, String suffix) throws IOException {
        staged.activateKeeping(new VolumeDirectory(path), new VolumeDirectory(sibling(suffix)));
        return sibling(suffix).toString();
    }

    @Override
    public boolean keeps(String suffix) {
        return Files.exists(sibling(suffix), LinkOption.NOFOLLOW_LINKS);
    }

    private Path parent() {
        return Objects.requireNonNull(path.getParent());
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
