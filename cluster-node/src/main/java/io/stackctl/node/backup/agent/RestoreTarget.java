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

    /** Swaps the data in, and keeps the old data under the suffix. */
    void replace(StagedCopy staged, String suffix) throws IOException, RuntimeFailure;

    /** The data that a restore has kept under this suffix. */
    Optional<Kept> kept(String suffix) throws IOException, RuntimeFailure;

    void discard(Kept kept) throws IOException, RuntimeFailure;

    /** Where the {@link RestoreReceipt} is stored, given the target's directory. */
    Path receiptFile(VolumeDirectory directory);

    /** {@code name}: a volume, or an absolute path. */
    record Kept(String name, VolumeDirectory directory) {}

    interface Fill {
        void into(VolumeDirectory directory) throws IOException;
    }
}
