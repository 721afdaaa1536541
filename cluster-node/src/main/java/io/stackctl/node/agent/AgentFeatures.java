package io.stackctl.node.agent;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.wire.proto.ExecRequest;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The parts of the image, volume and backup features that run on every node. The agent starts and stops them.
 *
 * @param resticVersion the version of the backup program; empty if it is not installed
 */
public record AgentFeatures(ImageJobs images, VolumeRequests volumes, Supplier<Optional<String>> resticVersion) {
    /** Creates the features without starting them. */
    public interface Factory {
        AgentFeatures create(Context agent);
    }

    /**
     * The parts of the agent that features may use.
     *
     * @param projectFiles where tasks read the layers of large project files from
     * @param needsSpace whether unused images should be removed to free disk space
     */
    public record Context(
            NodeId node,
            ManagerLink link,
            ContainerRuntime runtime,
            Images images,
            BlobStore projectFiles,
            UsedVolumes volumes,
            Processes processes,
            BooleanSupplier needsSpace) {}

    /** Background work on the node's images. */
    public interface ImageJobs {
        void start();

        void close();
    }

    /** Runs the volume commands that managers send. Only {@link #close} blocks, briefly. */
    public interface VolumeRequests {
        /** Starts to delete the temporary data of a daemon that was killed. */
        void cleanUp();

        void start(ExecRequest request);

        void sessionEnded();

        void close();
    }
}
