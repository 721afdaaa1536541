package io.stackctl.node.image.agent;

import io.stackctl.node.agent.AgentFeatures;
import io.stackctl.node.docker.EngineImages;
import java.util.Optional;

/** The part of a node that downloads stored images and project files, and removes unused images. Contains only wiring. */
public final class NodeImages implements AgentFeatures.ImageJobs {
    private final Optional<LoadedImages> loaded;
    private final Optional<DownloadedFiles> files;
    private final Optional<ImageCleanup> cleanup;

    /** Registers the loaders with the agent, so that its tasks can use stored images and project files. */
    public NodeImages(AgentFeatures.Context agent) {
        var channel = agent.link().channel();
        Optional<EngineImages> engineImages = agent.runtime().images();
        this.loaded =
                channel.flatMap(manager -> engineImages.map(engine -> new LoadedImages(agent.node(), manager, engine)));
        this.files = channel.map(manager -> new DownloadedFiles(agent.node(), manager, agent.projectFiles()));
        this.cleanup = channel.flatMap(manager -> engineImages.map(engine -> new ImageCleanup(
                agent.runtime(),
                engine,
                agent.images().pulled(),
                ImageCleanup.UsedImages.from(manager),
                agent.needsSpace())));
        loaded.ifPresent(agent.images()::setImageLoader);
        files.ifPresent(agent.images()::setFileLoader);
    }

    @Override
    public void start() {
        loaded.ifPresent(LoadedImages::start);
        cleanup.ifPresent(ImageCleanup::start);
    }

    @Override
    public void close() {
        loaded.ifPresent(LoadedImages::close);
        files.ifPresent(DownloadedFiles::close);
        cleanup.ifPresent(ImageCleanup::close);
    }
}
