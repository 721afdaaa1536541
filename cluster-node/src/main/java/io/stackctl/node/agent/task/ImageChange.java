package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.FileSet;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SystemPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Refuses an image that would not fit the data in an anonymous volume. A task of the same release is never refused. */
final class ImageChange {
    private ImageChange() {}

    /** A volume that has data keeps it, and would hide the new files. */
    static void requireSameFiles(ServiceSpec spec, String path, VolumeOrigin.Image before, VolumeOrigin.Image after)
            throws RuntimeFailure {
        boolean differs = before.files().isPresent()
                && after.files().isPresent()
                && !after.files().equals(before.files())
                && !after.files().equals(Optional.of(FileSet.EMPTY));
        if (differs && !before.release().equals(after.release())) {
            throw refusal(
                    spec,
                    "tasks have written to the anonymous volume at " + path
                            + ", and the new image has other files there",
                    Namespace.of(spec).isPresent()
                            ? "list it under volumes as {type: volume, target: " + path + ", volume: {nocopy: true}}"
                            : "add --mount-add type=volume,target=" + path + ",volume-nocopy");
        }
    }

    /** The program would look for its data at another path. An image that only drops the {@code VOLUME} still finds it. */
    static void requireSamePath(
            ServiceSpec spec, String path, VolumeOrigin.Image before, VolumeOrigin.Image after, Path files)
            throws RuntimeFailure, IOException {
        if (before.release().equals(after.release())) {
            return;
        }
        for (String added : after.volumes()) {
            if (before.volumes().contains(added) || SystemPaths.isTemporary(added) || added.equals(path)) {
                continue;
            }
            boolean moved = before.volumes().contains(path)
                    && !after.volumes().contains(path)
                    && !AnonymousVolumes.declaredPaths(spec).contains(path);
            if (moved) {
                throw refusal(
                        spec,
                        "the image's VOLUME has moved from " + path + ", where tasks have written data, to " + added,
                        "migrate it as the image describes, or, if the program still uses " + path
                                + ", mount an anonymous volume there");
            }
            if (added.startsWith(path + "/")
                    && !AnonymousVolumes.unmountedImagePaths(spec, List.of(added))
                            .isEmpty()
                    && hasFiles(files.resolve(added.substring(path.length() + 1)))) {
                throw refusal(
                        spec,
                        "the image's new VOLUME " + added
                                + " would hide files that tasks have written to the anonymous volume at " + path,
                        "copy those files into a named volume, and mount that at " + added);
            }
        }
    }

    private static boolean hasFiles(Path directory) throws IOException {
        return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && new VolumeDirectory(directory).hasFiles();
    }

    private static RuntimeFailure refusal(ServiceSpec spec, String problem, String toKeep) {
        String toDiscard = Namespace.of(spec).isPresent()
                ? "deploy with --renew-anon-volumes (-V), which keeps the old volumes until you remove them"
                : "remove the service and its volume, and create the service again";
        return new RuntimeFailure(
                RuntimeFailure.Kind.REFUSED,
                problem + ". To keep the data, " + toKeep + ". To start without it, " + toDiscard);
    }
}
