package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.FileSet;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Examines what images have at the paths of anonymous volumes, each at most once. Used by one thread. */
final class ImageContents {
    private final TaskRunnerContext context;
    private final Map<List<String>, Optional<FileSet>> examined = new HashMap<>();

    ImageContents(TaskRunnerContext context) {
        this.context = context;
    }

    /** {@code image} is a reference or an ID. The result has no files if the image or the engine's volumes are out of reach. */
    VolumeOrigin.Image describe(String image, String release, String path, VolumeOrigin known) throws RuntimeFailure {
        VolumeOrigin.Image found = withoutFiles(image, release);
        Optional<FileSet> files =
                known.last().filter(last -> last.id().equals(found.id())).flatMap(VolumeOrigin.Image::files);
        return new VolumeOrigin.Image(
                found.id(), release, files.isPresent() ? files : files(image, found.id(), path), found.volumes());
    }

    VolumeOrigin.Image withoutFiles(String image, String release) throws RuntimeFailure {
        Optional<LocalImage> local = context.runtime().image(image);
        return new VolumeOrigin.Image(
                local.map(LocalImage::id).orElse(image),
                release,
                Optional.empty(),
                local.stream()
                        .flatMap(found -> found.volumes().stream())
                        .map(AnonymousVolumes::normalizePath)
                        .toList());
    }

    private Optional<FileSet> files(String image, String id, String path) throws RuntimeFailure {
        List<String> key = List.of(id, path);
        Optional<EngineVolumes> engine = context.runtime().volumes();
        if (!examined.containsKey(key)
                && engine.isPresent()
                && context.runtime().image(image).isPresent()) {
            examined.put(key, engine.get().examineImage(id, path, ImageContents::read));
        }
        return examined.getOrDefault(key, Optional.empty());
    }

    private static Optional<FileSet> read(EngineVolumes.Volume filled) {
        try {
            return Optional.of(FileSet.of(VolumeDirectory.of(filled).path()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
