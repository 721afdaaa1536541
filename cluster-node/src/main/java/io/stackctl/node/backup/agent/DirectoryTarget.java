package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SwapObstacles;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.storage.KeptNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A bind-mounted host directory. The staged and the replaced data are beside it.
 *
 * @param hostPath as the services bind it
 * @param path as this process reaches it
 */
record DirectoryTarget(EngineVolumes engine, Scratch scratch, String hostPath, Path path) implements RestoreTarget {
    static final String STAGING_SUFFIX = ".stackctl-staging";

    static DirectoryTarget of(EngineVolumes engine, Scratch scratch, String hostPath)
            throws IOException, RuntimeFailure {
        Path path = HostDirectoryVolumes.belowHostRoot(engine, hostPath);
        boolean exists = Files.exists(path, LinkOption.NOFOLLOW_LINKS);
        return new DirectoryTarget(
                engine, scratch, hostPath, exists ? HostDirectoryVolumes.locate(engine, hostPath) : path);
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
        return sibling(STAGING_SUFFIX);
    }

    @Override
    public List<EngineVolumes.MountingContainer> containers() throws RuntimeFailure {
        return engine.bindingContainers(hostPath);
    }

    @Override
    public void requireRoomToKeep() throws IOException {
        String prefix = sibling(KeptNames.REPLACED_INFIX).toString();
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
    public void replace(StagedCopy staged, String suffix) throws IOException {
        staged.activateKeeping(new VolumeDirectory(path), new VolumeDirectory(sibling(suffix)));
    }

    @Override
    public Optional<Kept> kept(String suffix) {
        return Optional.of(sibling(suffix))
                .filter(kept -> Files.exists(kept, LinkOption.NOFOLLOW_LINKS))
                .map(kept -> new Kept(kept.toString(), new VolumeDirectory(kept)));
    }

    @Override
    public void discard(Kept kept) throws IOException {
        FileSystemCalls.delete(kept.directory().path());
    }

    @Override
    public Path receiptFile(VolumeDirectory directory) {
        // The directory's parent belongs to the user, and may itself be backed up.
        return scratch.path()
                .resolveSibling(
                        ".stackctl-restored-" + UUID.nameUUIDFromBytes(hostPath.getBytes(StandardCharsets.UTF_8)));
    }

    private Path parent() {
        return Objects.requireNonNull(path.getParent());
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
