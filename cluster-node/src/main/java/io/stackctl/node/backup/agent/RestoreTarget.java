package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The volume or host directory that a restore fills. */
interface RestoreTarget {
    /** Empty if it does not exist yet. */
    Optional<VolumeDirectory> find() throws IOException, RuntimeFailure;

    /** Why it cannot be swapped, as the end of a sentence about it. */
    Optional<String> swapObstacle() throws IOException, RuntimeFailure;

    /** A path from which a directory can be renamed to the target. */
    Path stagingDirectory() throws IOException, RuntimeFailure;

    List<EngineVolumes.MountingContainer> containers() throws RuntimeFailure;

    /** Fails if too many earlier restores have kept their replaced data. */
    void requireRoomToKeep() throws IOException, RuntimeFailure;

    /** Fills a target that has no files, and creates it if necessary. */
    void fill(Fill fill) throws IOException, RuntimeFailure;

    /** Swaps the data in. Returns the volume or path that now has the old data, which ends with the suffix. */
    String replace(StagedCopy staged, String suffix) throws IOException, RuntimeFailure;

    /** Whether an earlier restore has kept data under this suffix. */
    boolean keeps(String suffix) throws IOException, RuntimeFailure;

    interface Fill {
        void into(VolumeDirectory directory) throws IOException;
    }
}
